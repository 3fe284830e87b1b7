import { majoritySize } from '../../paxos/quorum';
import type { GrantEvent, LeaseHolderContext, ReceivedGrant } from './lease';

// The lease from edition 3. A replica numbers its requests by round, and a grant is valid for one lease from the start of
// its round, however long it travelled. Each configuration has its own lease.

/** Asking four times per lease keeps the lease without gaps while a round trip takes less than three quarters of it. */
export const ROUNDS_PER_LEASE = 4;

export interface Term {
  /** The first slot of the configuration whose acceptors grant the lease. */
  readonly since: number;
  /** The first round since it last paused or restarted. It cannot tell the age of earlier rounds. */
  readonly firstRound: number;
  /** Without the lease, it pauses after this round. */
  readonly lastRound: number;
  /** The first round that it began while holding the lease. */
  readonly heldFrom: number;
  /** An answer has arrived after its lease ended, and it has not held the lease since. */
  readonly isTooShort: boolean;
}

export function newTerm(since: number): Term {
  return { since, firstRound: 0, lastRound: 0, heldFrom: 0, isTooShort: false };
}

/** Rounds are at least a quarter of a lease apart, so the lease of this round has ended. */
export function hasExpired({ round }: LeaseHolderContext, asked: number): boolean {
  return round - asked >= ROUNDS_PER_LEASE;
}

/** The latest valid grant of each acceptor, including this one; the newest first. */
export function validGrants(
  tenant: LeaseHolderContext,
  { firstRound }: Term,
  { from, attempt: round, highest }: GrantEvent,
): readonly ReceivedGrant[] {
  return [...tenant.grants, { from, round, highest }]
    .filter(
      ({ round }) => round >= firstRound && round <= tenant.round && !hasExpired(tenant, round),
    )
    .sort((a, b) => b.round - a.round)
    .filter((grant, i, all) => all.findIndex((other) => other.from === grant.from) === i);
}

/** The latest round such that a majority has granted it or a later one; 0 for none. */
export function roundGranted(
  { acceptors }: LeaseHolderContext,
  grants: readonly ReceivedGrant[],
): number {
  return grants[majoritySize(acceptors.length) - 1]?.round ?? 0;
}
