/*
 * Sentences for a run's closing caption that say what happened to the messages that the user held
 * back and later released.
 */

import { sort } from 'd3-array';
import { isClerk } from '#protocols/api/clerkCalls';
import {
  getMessageBallot,
  getMessageCategory,
  getMessageSlots,
} from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { compareBallots, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { encodeOperation } from '#protocols/shared/kv/index';
import { phrase, toPhrase } from '#protocols/shared/phrase';
import { formatServers, nameValue } from '#protocols/shared/ruleText';
import { NO_OP } from '#protocols/shared/value';
import { formatAddress } from '#simulator/address';
import { getMessageFateAt, type TracedMessage } from '../../../history/runTrace.ts';
import { getLogProgress } from '../../../snapshot/logMarkers.ts';
import { getProtocolLabels } from '../../../snapshot/protocolLabels.ts';
import { getServerView } from '../../../snapshot/serverView.ts';
import { findReply } from '../../facts/ballots/contest.ts';
import { listReleased } from '../../facts/ballots/delayedMessages.ts';
import { listDecisionsSince } from '../../facts/busyRunQueries.ts';
import { cite, citeMessage, type Evidence } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { inSlotIfSeveral, type Sentence } from './names.ts';

const listServerNames = (messages: readonly TracedMessage[]): string =>
  formatServers(sort(new Set(messages.map(({ to }) => to))));

const getSlot = ({ message }: TracedMessage): number | undefined => getMessageSlots(message)?.[0];

/**
 * Returns what a sentence about a late message refers to: its receiver, its slot, the message
 * itself and the reply to it.
 */
const getArrivalEvidence = (late: TracedMessage, reply?: TracedMessage): Evidence => ({
  server: isClerk(late.to) ? null : late.to,
  slot: getSlot(late) ?? null,
  citations: [...citeMessage(late, 'ballot'), ...citeMessage(reply)],
});

/**
 * Among the messages that the user held back and released, returns the last that passes `isLate`,
 * together with the others of the same ballot and slot. Returns none if a bug is enabled, because a
 * server may then act on late messages.
 */
function listLate(
  scope: OutcomeScope,
  isLate: (scope: OutcomeScope, one: TracedMessage) => boolean,
): readonly TracedMessage[] {
  const late = listReleased(scope.actions).filter((one) => !scope.hasBug && isLate(scope, one));
  const getKey = (one: TracedMessage): string =>
    `${formatBallot(getMessageBallot(one.message))} ${getSlot(one)}`;
  return late.filter((one) => getKey(one) === getKey(late.at(-1) ?? one));
}

export function describeLateAccepts(scope: OutcomeScope): Sentence {
  const accepts = listLate(scope, isRejectedAccept);
  const [first] = accepts;
  if (!first) return null;
  const { ballot, values } = describeMessage(first.message);
  const rejected = phrase`${listServerNames(accepts)} rejected the late accept of ${nameValue(values[0]?.value ?? NO_OP)} at ${formatBallot(ballot)}${inSlotIfSeveral(scope, getSlot(first))}`;
  const [reason, other] = new Set(accepts.map((one) => explainRejection(scope, one)));
  return cite(
    reason && other === undefined ? phrase`${rejected}, ${toPhrase(reason)}` : rejected,
    getArrivalEvidence(first, findReply(scope, first)),
  );
}

function explainRejection(scope: OutcomeScope, accept: TracedMessage): string | null {
  if (wasForgotten(scope, accept))
    return `which was already ${getProtocolLabels(scope.snapshot.protocol).forgotten}`;
  const { higherBallot } = describeMessage((findReply(scope, accept) as TracedMessage).message);
  if (compareBallots(higherBallot, getMessageBallot(accept.message)) <= 0) return null;
  const promised = `having promised ${formatBallot(higherBallot)}`;
  const crash = scope.events.findLast(
    (one) =>
      one.kind === 'crash' &&
      one.server === accept.to &&
      one.eventIndex < (accept.endEventIndex as number),
  );
  const beforeCrash = crash && scope.records.snapshotAt(crash.eventIndex - 1);
  const onDisk = beforeCrash
    ? getServerView(beforeCrash, accept.to, getSlot(accept) ?? 0).promised
    : null;
  return isSameBallot(onDisk, higherBallot) ? `${promised} before its crash` : promised;
}

export function describeLatePromises(scope: OutcomeScope): Sentence {
  const promises = listLate(scope, isLatePromise);
  const [first, second] = promises;
  if (!first) return null;
  const ballot = formatBallot(getMessageBallot(first.message));
  return cite(
    phrase`${listServerNames(promises)} had begun a higher ballot, so it ignored the late ${second ? 'promises' : 'promise'} for ${ballot}${inSlotIfSeveral(scope, getSlot(first))}`,
    getArrivalEvidence(first),
  );
}

/**
 * If the user's last action released a held message after the requests had ended, returns the
 * closing-caption sentence that says what its receiver did.
 */
export function describeRelease(scope: OutcomeScope): Sentence {
  const { actions, records, eventIndex, hasBug, requests } = scope;
  const releasedAt = actions.at(-1)?.eventIndex ?? 0;
  if (requests.some(({ endedAt }) => endedAt > releasedAt)) return null;
  const [released] = listReleased(actions.slice(-1));
  if (!released || getMessageFateAt(released, eventIndex) !== 'received') return null;
  const { id, to, message } = released;
  const arrivedAt = released.endEventIndex as number;
  const name = formatAddress(to);
  const place = inSlotIfSeveral(scope, getSlot(released));
  const { explanations = [], posted = [] } = records.recordAt(arrivedAt) ?? {};
  const isDuplicate = explanations.some(({ rule }) => rule.endsWith('.duplicate'));
  if (message.kind === 'request' && isDuplicate && !hasBug)
    return cite(
      phrase`${name} recognized the late request as a duplicate, and did not apply ${nameValue(encodeOperation(message.operation))} again`,
      getArrivalEvidence(released),
    );
  const reply = findReply(scope, released);
  const ballot = formatBallot(getMessageBallot(message));
  const answer = reply && getMessageCategory(reply.message);
  if (answer === 'promise')
    return cite(
      phrase`${name} still promised ballot ${ballot}${place}`,
      getArrivalEvidence(released, reply),
    );
  if (answer === 'accepted')
    return cite(
      phrase`${name} still voted in ballot ${ballot}${place}`,
      getArrivalEvidence(released, reply),
    );
  if (answer === 'reject')
    return cite(
      phrase`${name} rejected ballot ${ballot}${place}`,
      getArrivalEvidence(released, reply),
    );
  const hasLearned = listDecisionsSince(scope, arrivedAt - 1).some(({ causeId }) => causeId === id);
  if (hasLearned)
    return cite(phrase`${name} learned the decision${place}`, getArrivalEvidence(released));
  const sendsDecision = posted.some(
    ({ wire }) => wire.to === released.from && getMessageCategory(wire.message) === 'decided',
  );
  if (sendsDecision)
    return cite(phrase`${name} answered with the decision${place}`, getArrivalEvidence(released));
  const sendsNothingNew = posted.every(({ wire }) => getMessageCategory(wire.message) === 'ack');
  return sendsNothingNew
    ? cite(phrase`${name} no longer needed the late message${place}`, getArrivalEvidence(released))
    : null;
}

function wasForgotten(
  { records }: OutcomeScope,
  { to, message, endEventIndex }: TracedMessage,
): boolean {
  const before = records.snapshotAt((endEventIndex as number) - 1);
  const slot = getMessageSlots(message)?.[0] ?? Infinity;
  return before !== undefined && slot < getLogProgress(before, to).firstKept;
}

function isRejectedAccept(scope: OutcomeScope, accept: TracedMessage): boolean {
  const reply = getMessageCategory(accept.message) === 'accept' && findReply(scope, accept);
  return reply ? getMessageCategory(reply.message) === 'reject' : false;
}

function isLatePromise({ trace, eventIndex }: OutcomeScope, promise: TracedMessage): boolean {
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
