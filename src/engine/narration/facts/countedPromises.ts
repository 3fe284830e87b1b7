/* Whether a promise was counted or came late. The votes and the phases of a ballot must agree on that. */

/** The events that end a ballot's phase 1. Each is null if it has not happened. */
export interface Phase1End {
  readonly proposedAt: number | null;
  /** Its proposer learned the decision. */
  readonly abandonedAt: number | null;
  /** Its proposer began its next ballot. */
  readonly supersededAt: number | null;
}

/**
 * A proposer counts promises only until it has a majority, starts phase 2 or gives up.
 * @param received at most one for each acceptor
 * @returns those that were counted, in the order of their arrival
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
