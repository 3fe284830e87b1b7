import { getMessageBallot, getMessageCategory, getMessageSlots } from '../../cluster/messages';
import { compareBallots, formatBallot } from '../../paxos/ballot';
import { encodeOperation } from '../../paxos/kv';
import { type PhraseOrString, phrase } from '../../paxos/phrase';
import { formatServers, formatValue } from '../../paxos/ruleText';
import { formatAddress } from '../../sim/address';
import { listDecisionsSince } from '../facts/busyRunQueries';
import { findReply } from '../facts/contest';
import { listReleased } from '../facts/delayedMessages';
import { getMessageFateAt, type TracedMessage } from '../history/runTrace';
import { getHighestSlot } from '../snapshot/logCells';
import { getLogProgress } from '../snapshot/logMarkers';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import type { Consequence, OutcomeSource } from './consequences';

/** Says so if messages that the user held back came too late: promises that were ignored, or accepts that were rejected. */
export function describeLateMessages(source: OutcomeSource): readonly Consequence[] {
  // With a bug, the proposer may count them.
  if ((source.snapshot.world.broken ?? []).length > 0) return [];
  const late = listReleased(source.actions).filter(
    (one) => isLatePromise(source, one) || isRejectedAccept(source, one),
  );
  const last = late.at(-1);
  if (!last) return [];
  const ballot = getMessageBallot(last.message);
  const alike = late.filter(
    ({ message }) =>
      message.kind === last.message.kind && compareBallots(getMessageBallot(message), ballot) === 0,
  );
  const category = getMessageCategory(last.message);
  const receivers = formatServers([...new Set(alike.map(({ to }) => to))].sort());
  const verb = category === 'promise' ? 'ignored' : 'rejected';
  const place = describePlace(source, alike);
  const isForgotten =
    category === 'accept' && place !== '' && alike.every((one) => wasForgotten(source, one));
  const reason = isForgotten ? ', which was already garbage-collected' : '';
  const text = `${receivers} ${verb} the late ${category}${alike.length > 1 ? 's' : ''} for ${formatBallot(ballot)}${place}${reason}`;
  return [{ at: last.endEventIndex as number, text, isRequired: true }];
}

/** Empty if no other slot can be meant, or if the messages have no slot in common. */
function describePlace({ snapshot }: OutcomeSource, messages: readonly TracedMessage[]): string {
  const { position, first } = getProtocolLabels(snapshot.protocol);
  const [slot, other] = new Set(messages.flatMap(({ message }) => getMessageSlots(message) ?? []));
  const needsName = slot !== undefined && other === undefined && getHighestSlot(snapshot) > first;
  return needsName ? ` in ${position} ${slot}` : '';
}

/** What the receiver did, if the user's last action released a message that has arrived since. */
export function describeRelease(source: OutcomeSource): PhraseOrString | null {
  const { actions, records, eventIndex, snapshot } = source;
  const [released] = listReleased(actions.slice(-1));
  if (!released || getMessageFateAt(released, eventIndex) !== 'received') return null;
  const { id, to, message } = released;
  const arrivedAt = released.endEventIndex as number;
  const name = formatAddress(to);
  const place = describePlace(source, [released]);
  const { explanations = [], posted = [] } = records.recordAt(arrivedAt) ?? {};
  const hasBug = (snapshot.world.broken ?? []).length > 0;
  const isDuplicate = explanations.some(({ rule }) => rule.endsWith('.duplicate'));
  if (message.kind === 'request' && isDuplicate && !hasBug)
    return phrase`${name} did not apply ${formatValue(encodeOperation(message.operation))} again`;
  const reply = findReply(source, released);
  const ballot = formatBallot(getMessageBallot(message));
  const answer = reply && getMessageCategory(reply.message);
  if (answer === 'promise') return phrase`${name} still promised ${ballot}${place}`;
  if (answer === 'accepted') return phrase`${name} still accepted ${ballot}${place}`;
  if (answer === 'reject') return `${name} rejected ${ballot}${place}`;
  const hasLearned = listDecisionsSince(source, arrivedAt - 1).some(
    ({ causeId }) => causeId === id,
  );
  if (hasLearned) return `${name} learned the decision${place}`;
  const sendsDecision = posted.some(
    ({ wire }) => wire.to === released.from && getMessageCategory(wire.message) === 'decided',
  );
  if (sendsDecision) return `${name} answered with the decision${place}`;
  const sendsNothingNew = posted.every(({ wire }) => getMessageCategory(wire.message) === 'ack');
  return sendsNothingNew ? `${name} no longer needed the late message${place}` : null;
}

function wasForgotten(
  { records }: OutcomeSource,
  { to, message, endEventIndex }: TracedMessage,
): boolean {
  const before = records.snapshotAt((endEventIndex as number) - 1);
  const slot = getMessageSlots(message)?.[0] ?? Infinity;
  return before !== undefined && slot < getLogProgress(before, to).firstKept;
}

function isRejectedAccept(source: OutcomeSource, accept: TracedMessage): boolean {
  const reply = getMessageCategory(accept.message) === 'accept' && findReply(source, accept);
  return reply ? getMessageCategory(reply.message) === 'reject' : false;
}

function isLatePromise({ trace, eventIndex }: OutcomeSource, promise: TracedMessage): boolean {
  const hasArrived = getMessageFateAt(promise, eventIndex) === 'received';
  if (!hasArrived || getMessageCategory(promise.message) !== 'promise') return false;
  const slot = getMessageSlots(promise.message)?.[0];
  const isHigherPrepare = ({ from, message, sentEventIndex }: TracedMessage): boolean =>
    from === promise.to &&
    sentEventIndex < (promise.endEventIndex as number) &&
    getMessageCategory(message) === 'prepare' &&
    getMessageSlots(message)?.[0] === slot &&
    compareBallots(getMessageBallot(message), getMessageBallot(promise.message)) > 0;
  return trace.messages.slice(promise.id).some(isHigherPrepare);
}
