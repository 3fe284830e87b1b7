import { getMessageBallot, getMessageCategory, getMessageSlots } from '../../cluster/messages';
import { compareBallots, formatBallot } from '../../paxos/ballot';
import { formatServers } from '../../paxos/ruleText';
import { findReply } from '../facts/contest';
import { getMessageFateAt, type TracedMessage } from '../history/runTrace';
import type { Consequence, OutcomeSource } from './consequences';

/** Says so if messages that the user held back came too late: promises that were ignored, or accepts that were rejected. */
export function describeLateMessages(source: OutcomeSource): readonly Consequence[] {
  // With a bug, the proposer may count them.
  if ((source.snapshot.world.broken ?? []).length > 0) return [];
  const late = source.actions.flatMap(({ event, message }) =>
    event.type === 'release' &&
    message &&
    (isLatePromise(source, message) || isRejectedAccept(source, message))
      ? message
      : [],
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
  const text = `${receivers} ${verb} the late ${category}${alike.length > 1 ? 's' : ''} for ${formatBallot(ballot)}`;
  return [{ at: last.endEventIndex as number, text, isRequired: true }];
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
