import { majoritySize } from '../shared/quorum.ts';
import type { GrantEvent, LeaseHolderContext, LeaseTerm, ReceivedGrant } from './leaseTypes.ts';

// A replica numbers its lease requests by round. A grant is valid for the length of one lease from
// the start of its round, however long it was in flight. Each configuration has its own lease.

/**
 * How often a replica requests the lease during the length of one lease. With four requests, it
 * keeps the lease without gaps as long as a round trip takes less than three quarters of a lease.
 */
export const ROUNDS_PER_LEASE = 4;

export function createLeaseTerm(since: number): LeaseTerm {
  return { since, firstRound: 0, lastRound: 0, heldFrom: 0, isTooShort: false };
}

export const getTerm = ({ term }: LeaseHolderContext): LeaseTerm => term ?? createLeaseTerm(1);

/**
 * Whether a lease has ended, given the round of lease requests in which it was `asked` for. These
 * rounds are at least a quarter of a lease apart, so they can serve as the clock.
 */
export function hasExpired({ round }: LeaseHolderContext, asked: number): boolean {
  return round - asked >= ROUNDS_PER_LEASE;
}

/**
 * Returns the latest valid lease grant of each acceptor, including the one just received, newest
 * first.
 */
export function getValidGrants(
  holder: LeaseHolderContext,
  { from, attempt: round, highest }: GrantEvent,
): readonly ReceivedGrant[] {
  const { firstRound } = getTerm(holder);
  return [...holder.grants, { from, round, highest }]
    .filter(
      ({ round }) => round >= firstRound && round <= holder.round && !hasExpired(holder, round),
    )
    .sort((a, b) => b.round - a.round)
    .filter((grant, i, all) => all.findIndex((other) => other.from === grant.from) === i);
}

/**
 * Returns the latest round of lease requests for which a majority of acceptors has granted that
 * round or a later one, or 0 if there is none.
 */
export function roundGranted(
  { acceptors }: LeaseHolderContext,
  grants: readonly ReceivedGrant[],
): number {
  return grants[majoritySize(acceptors.length) - 1]?.round ?? 0;
}
