import { getMessageBallot, getMessageCategory, getMessageSlots } from '../../cluster/messages';
import { compareBallots, formatBallot } from '../../paxos/ballot';
import { formatAddress } from '../../sim/address';
import { getMessageFateAt, type TracedMessage } from '../indexes/runTrace';
import type { Consequence, OutcomeSource } from './consequences';

/** Says so if promises that the user held back arrived after their proposer had begun a higher ballot. */
export function describeLatePromises(source: OutcomeSource): readonly Consequence[] {
  // With a bug, the proposer may count them.
  if ((source.snapshot.world.broken ?? []).length > 0) return [];
  const late = source.actions.flatMap(({ event, message }) =>
    event.type === 'release' && message && isLatePromise(source, message) ? message : [],
  );
  const last = late.at(-1);
  if (!last) return [];
  const ballot = getMessageBallot(last.message);
  const alike = late.filter((one) => compareBallots(getMessageBallot(one.message), ballot) === 0);
  const promises = alike.length > 1 ? 'promises' : 'promise';
  const text = `${formatAddress(last.to)} ignored the late ${promises} for ${formatBallot(ballot)}`;
  return [{ at: last.endEventIndex as number, text, isRequired: true }];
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
