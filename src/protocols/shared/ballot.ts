import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';

/**
 * A proposal number, made unique by its server and ordered by round, then server. Written "2.S3".
 */
export type Ballot = {
  readonly round: number;
  readonly server: Address;
};

/** Compares two ballots by round and then by server. Null sorts below every ballot. */
export function compareBallots(a: Ballot | null, b: Ballot | null): number {
  if (a === null || b === null) return (a === null ? 0 : 1) - (b === null ? 0 : 1);
  return a.round - b.round || a.server - b.server;
}

export function isSameBallot(a: Ballot | null, b: Ballot | null): boolean {
  return compareBallots(a, b) === 0;
}

export function maxBallot<B extends Ballot | null>(a: B, b: B): B {
  return compareBallots(a, b) >= 0 ? a : b;
}

/**
 * Returns the smallest ballot of `server` above `highestSeen`. For example, S1 takes 2.S1 after
 * seeing 1.S3, and S5 takes 1.S5 after seeing 1.S4.
 */
export function nextBallot(server: Address, highestSeen: Ballot | null): Ballot {
  if (highestSeen === null) return { round: 1, server };
  const round = server > highestSeen.server ? highestSeen.round : highestSeen.round + 1;
  return { round, server };
}

/** Formats a ballot as "2.S3", or as "–" for no ballot. */
export function formatBallot(ballot: Ballot | null): string {
  return ballot === null ? '–' : `${ballot.round}.${formatAddress(ballot.server)}`;
}
