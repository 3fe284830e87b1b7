/*
 * Determines which promises a proposer counted, and which arrived too late. `slotVotes.ts` and
 * `phases.ts` both use this file, because they must agree on the answer.
 */

/** The events that end a ballot's phase 1. Each is null if it has not happened. */
export interface Phase1End {
  readonly proposedAt: number | null;
  /** The event at which the proposer learned the decision. */
  readonly abandonedAt: number | null;
  /** The event at which the proposer began its next ballot. */
  readonly supersededAt: number | null;
}

/**
 * Returns the promises that a proposer counted, in order of arrival. A proposer stops counting once
 * it has a majority, starts phase 2 or gives up.
 * @param received the promises that arrived, at most one for each acceptor
 */
export function selectCountedPromises<T>(
  received: readonly T[],
  getArrival: (promise: T) => number,
  { proposedAt, abandonedAt, supersededAt }: Phase1End,
  majority: number,
): readonly T[] {
  const endedAt = Math.min(...[proposedAt, abandonedAt, supersededAt].map((at) => at ?? Infinity));
  return received
    .filter((one) => getArrival(one) <= endedAt)
    .sort((a, b) => getArrival(a) - getArrival(b))
    .slice(0, majority);
}
