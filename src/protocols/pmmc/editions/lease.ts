import type { Address } from '#simulator/address';
import { majoritySize } from '../../shared/quorum.ts';
import {
  type HolderUpdate,
  type LeaseRules,
  requestLease,
  scheduleLeaseRequest,
} from '../leaseRules.ts';
import type { GrantEvent, LeaseHolderContext, ReceivedGrant } from '../leaseTypes.ts';
import type { ReplicaContext } from '../replicaRules.ts';
import { explainRule } from '../ruleFacts.ts';

// The lease before edition 3. A replica asks twice per lease, and only grants of its latest request
// count. The first configuration's acceptors grant the lease for good, so the holder has no `term`.

const ROUNDS_PER_LEASE = 2;

export function createEarlyLeaseHolder(
  acceptors: readonly Address[],
  length: number,
): LeaseHolderContext {
  const every = Math.floor(length / ROUNDS_PER_LEASE);
  return { acceptors, every, round: 0, granted: 0, grants: [], upTo: null };
}

export const EARLY_LEASE_RULES: LeaseRules = {
  isValid: ({ granted, round }) => granted > 0 && round - granted < ROUNDS_PER_LEASE,
  startRequests: requestAfresh,
  requestLease: requestAfresh,
  pauseRequests,

  completesMajority(holder, event) {
    const { granted, attempt } = event;
    if (!granted || attempt <= holder.granted || attempt !== holder.round) return false;
    return getGrantsOfRound(holder, event).length === majoritySize(holder.acceptors.length);
  },

  withGrant,

  acquireLease: (holder, event) => ({
    granted: event.attempt,
    grants: withGrant(holder, event),
    upTo: null,
    outbox: [explainRule('lease.hold', { from: event.from })],
  }),

  extendLease(holder, event) {
    const highest = getGrantsOfRound(holder, event).map((grant) => grant.highest);
    const upTo = Math.max(...highest, holder.upTo ?? 0);
    const explanation = explainRule('lease.prolong', { from: event.from, upTo });
    return {
      granted: event.attempt,
      grants: withGrant(holder, event),
      upTo,
      outbox: [explanation],
    };
  },
};

/** Gives up an expired lease, and pauses before the replica asks for it again. */
export function expireAndPause(holder: LeaseHolderContext): HolderUpdate {
  const { outbox } = pauseRequests(holder);
  return { granted: 0, upTo: null, outbox: [explainRule('lease.lapse', {}), ...outbox] };
}

/**
 * Whether a lease from before edition 3 of the protocol no longer allows local reads, because of a
 * reconfiguration. That lease is always granted by the first configuration's acceptors, which
 * cannot know what later acceptors have accepted.
 */
export function isLeaseStranded(
  { term }: LeaseHolderContext,
  { configurations }: ReplicaContext,
): boolean {
  return !term && configurations.length > 1;
}

function requestAfresh(holder: LeaseHolderContext): HolderUpdate {
  return { ...requestLease(holder), grants: [] };
}

function pauseRequests({ every }: LeaseHolderContext): HolderUpdate {
  const length = every * ROUNDS_PER_LEASE;
  return { outbox: [scheduleLeaseRequest(length, 2 * length)] };
}

function withGrant(
  { grants }: LeaseHolderContext,
  { from, attempt: round, highest }: GrantEvent,
): readonly ReceivedGrant[] {
  const others = grants.filter((grant) => grant.from !== from || grant.round !== round);
  return [...others, { from, round, highest }];
}

function getGrantsOfRound(holder: LeaseHolderContext, event: GrantEvent): readonly ReceivedGrant[] {
  return withGrant(holder, event).filter(({ round }) => round === event.attempt);
}
