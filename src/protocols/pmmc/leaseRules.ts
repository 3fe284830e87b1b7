import { majoritySize } from '../../paxos/quorum';
import type { Effect } from '../../sim/actor';
import type { Address } from '../../sim/address';
import type { Outbox } from '../../sim/stepper';
import {
  createLeaseTerm,
  getValidGrants,
  hasExpired,
  ROUNDS_PER_LEASE,
  roundGranted,
} from './leaseTerm';
import type {
  GrantEvent,
  LeaseGranterContext,
  LeaseHolderContext,
  LeaseRequestEvent,
  LeaseTerm,
  ReceivedGrant,
  ReconfiguredEvent,
} from './leaseTypes';
import type { PmmcMessage } from './messages';
import type { PmmcRoleMessage } from './roleMessages';
import { explainRule } from './ruleFacts';
import { LEASE_EXPIRY_TIMER, LEASE_REQUEST_TIMER } from './settings';

type HolderUpdate = Partial<LeaseHolderContext> & Outbox<PmmcRoleMessage>;
type GranterUpdate = Partial<LeaseGranterContext> & Outbox<PmmcRoleMessage>;

export interface LeaseRules {
  /** Whether the lease is still valid, counting from when it was requested. */
  isValid(holder: LeaseHolderContext): boolean;
}

export const LEASE_RULES: LeaseRules = {
  isValid: (holder) =>
    holder.granted > 0 &&
    (holder.term ? !hasExpired(holder, holder.granted) : holder.granted >= holder.round - 1),
};

// ---- the replica --------------------------------------------------------------------------------------------------

export function createLeaseHolderContext(
  acceptors: readonly Address[],
  every: number,
): LeaseHolderContext {
  return { acceptors, every, round: 0, granted: 0, grants: [], upTo: null };
}

/** Changes the term, in the editions that have one. */
function withTerm(
  { term }: LeaseHolderContext,
  change: Partial<LeaseTerm>,
): Partial<LeaseHolderContext> {
  return term ? { term: { ...term, ...change } } : {};
}

const lengthOf = ({ every, term }: LeaseHolderContext): number =>
  every * (term ? ROUNDS_PER_LEASE : 2);

export function expiresNextRound(rules: LeaseRules, holder: LeaseHolderContext): boolean {
  return !rules.isValid({ ...holder, round: holder.round + 1 });
}

/** The first request after a pause. From edition 3 the replica keeps requesting for one lease length. */
export function startRequests(holder: LeaseHolderContext): HolderUpdate {
  const { round } = holder;
  const rounds = { firstRound: round + 1, lastRound: round + ROUNDS_PER_LEASE };
  return { ...requestLease({ ...holder, grants: [] }), ...withTerm(holder, rounds) };
}

export function requestLease(holder: LeaseHolderContext): HolderUpdate {
  const { acceptors, every, term, grants } = holder;
  const round = holder.round + 1;
  const message: PmmcMessage = { protocol: 'pmmc', kind: 'lease', attempt: round };
  return {
    round,
    grants: term ? grants : [],
    outbox: [
      explainRule('lease.ask', { to: acceptors, isHeld: holder.granted > 0 }),
      ...acceptors.map((to): Effect<PmmcRoleMessage> => ({ type: 'send', to, message })),
      scheduleLeaseRequest(every, every),
    ],
  };
}

/**
 * Another replica holds the lease, or several requested it at once, so existing grants must expire
 * first.
 */
export function pauseRequests(holder: LeaseHolderContext): HolderUpdate {
  const length = lengthOf(holder);
  if (!holder.term) return { outbox: [scheduleLeaseRequest(length, 2 * length)] };
  // A round has passed, which matters for the age of late grants. Longer tries need longer pauses for rivals to part.
  return { round: holder.round + 1, outbox: [scheduleLeaseRequest(length, 4 * length)] };
}

/** The holder's own clock expires the lease before any acceptor's does. */
export function expireHeldLease(holder: LeaseHolderContext): HolderUpdate {
  const { outbox = [] } = pauseRequests(holder);
  return { granted: 0, upTo: null, outbox: [explainRule('lease.lapse', {}), ...outbox] };
}

/** Does not pause, because valid grants for later rounds may still be in flight. */
export function expireAndRequestLease(holder: LeaseHolderContext): HolderUpdate {
  const { outbox = [], ...asked } = requestLease({ ...holder, granted: 0 });
  return {
    ...asked,
    ...withTerm(holder, { lastRound: holder.round + ROUNDS_PER_LEASE }),
    granted: 0,
    upTo: null,
    outbox: [explainRule('lease.lapse', {}), ...outbox],
  };
}

/**
 * Moves the lease to a new configuration. The replica waits one lease length, so that earlier
 * grants expire, and need not ask the old acceptors. Every slot of the old configuration is chosen
 * by now, so any later majority of grants by the old acceptors reports its last slot. A replica
 * holding those grants must apply that slot before it reads, which moves it to the new
 * configuration too.
 */
export function moveToConfiguration(
  holder: LeaseHolderContext,
  { configuration }: ReconfiguredEvent,
): HolderUpdate {
  const { since, acceptors } = configuration;
  const length = lengthOf(holder);
  return {
    acceptors,
    term: createLeaseTerm(since),
    granted: 0,
    grants: [],
    upTo: null,
    outbox: [
      explainRule('lease.move', { since, acceptors, length }),
      scheduleLeaseRequest(length, 2 * length),
    ],
  };
}

export function scheduleLeaseRequest(min: number, max: number): Effect<PmmcRoleMessage> {
  return { type: 'setTimer', name: LEASE_REQUEST_TIMER, after: [min, max] };
}

/** A late refusal shows the length of a round trip as well as a late grant does. */
export function isTooLate(holder: LeaseHolderContext, { attempt }: GrantEvent): boolean {
  return holder.term !== undefined && hasExpired(holder, attempt);
}

export function reportTooShort(holder: LeaseHolderContext, { from }: GrantEvent): HolderUpdate {
  const explanation = explainRule('lease.tooShort', { from, length: lengthOf(holder) });
  return { ...withTerm(holder, { isTooShort: true }), outbox: [explanation] };
}

/** Before edition 3, only replies to the latest request count. */
export function completesMajority(holder: LeaseHolderContext, event: GrantEvent): boolean {
  if (!event.granted) return false;
  if (holder.term) return roundGranted(holder, withGrant(holder, event)) > holder.granted;
  if (event.attempt <= holder.granted || event.attempt !== holder.round) return false;
  return grantsOf(holder, event).length === majoritySize(holder.acceptors.length);
}

export function countGrant(holder: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const { from, granted } = event;
  const explanation = explainRule('lease.count', { from, granted });
  return { ...(granted && { grants: withGrant(holder, event) }), outbox: [explanation] };
}

/**
 * The first grants may predate the last command that the previous holder answered. Only replies to
 * a request made while holding the lease show how far a read must see.
 */
export function acquireLease(holder: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const grants = withGrant(holder, event);
  return {
    ...withTerm(holder, { heldFrom: holder.round + 1, isTooShort: false }),
    granted: holder.term ? roundGranted(holder, grants) : event.attempt,
    grants,
    upTo: null,
    outbox: [explainRule('lease.hold', { from: event.from })],
  };
}

export function extendLease(holder: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const { term } = holder;
  const grants = withGrant(holder, event);
  const granted = term ? roundGranted(holder, grants) : event.attempt;
  const highest = (term ? grants : grantsOf(holder, event)).map((grantLease) => grantLease.highest);
  const upTo = granted < (term?.heldFrom ?? 0) ? null : Math.max(...highest, holder.upTo ?? 0);
  const explanation = explainRule('lease.prolong', { from: event.from, upTo });
  return { granted, grants, upTo, outbox: [explanation] };
}

function withGrant(holder: LeaseHolderContext, event: GrantEvent): readonly ReceivedGrant[] {
  if (holder.term) return getValidGrants(holder, holder.term, event);
  const { from, attempt: round, highest } = event;
  const others = holder.grants.filter(
    (grantLease) => grantLease.from !== from || grantLease.round !== round,
  );
  return [...others, { from, round, highest }];
}

const grantsOf = (holder: LeaseHolderContext, event: GrantEvent) =>
  withGrant(holder, event).filter(({ round }) => round === event.attempt);

// ---- the acceptor -------------------------------------------------------------------------------------------------

export function grantLease(
  { length }: LeaseGranterContext,
  event: LeaseRequestEvent,
): GranterUpdate {
  const { from, highest } = event;
  return {
    holder: from,
    outbox: [
      explainRule('lease.grant', { from, highest }),
      answer(event, true),
      { type: 'setTimer', name: LEASE_EXPIRY_TIMER, after: [length, length] },
    ],
  };
}

export function denyLease(
  { holder }: LeaseGranterContext,
  event: LeaseRequestEvent,
): GranterUpdate {
  return {
    outbox: [explainRule('lease.refuse', { from: event.from, holder }), answer(event, false)],
  };
}

export function expireGrant({ holder }: LeaseGranterContext): GranterUpdate {
  return { holder: null, outbox: [explainRule('lease.expire', { holder })] };
}

function answer(
  { from, attempt, highest }: LeaseRequestEvent,
  granted: boolean,
): Effect<PmmcRoleMessage> {
  const message: PmmcMessage = { protocol: 'pmmc', kind: 'grant', granted, highest, attempt };
  return { type: 'send', to: from, message };
}
