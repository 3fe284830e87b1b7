import { majoritySize } from '../../paxos/quorum';
import type { Effect } from '../../sim/actor';
import { explain } from './ruleFacts';
import type { Address } from '../../sim/address';
import type { Outbox } from '../../sim/stepper';
import { hasExpired, newTerm, ROUNDS_PER_LEASE, roundGranted, validGrants } from './leaseTerm';
import type {
  GrantEvent,
  LeaseGranterContext,
  LeaseHolderContext,
  LeaseRequestEvent,
  ReceivedGrant,
  ReconfiguredEvent,
  Term,
} from './leaseTypes';
import type { PmmcMessage } from './messages';
import type { PmmcRoleMessage } from './roleMessages';
import { LEASE_EXPIRY_TIMER, LEASE_REQUEST_TIMER } from './settings';

type HolderUpdate = Partial<LeaseHolderContext> & Outbox<PmmcRoleMessage>;
type GranterUpdate = Partial<LeaseGranterContext> & Outbox<PmmcRoleMessage>;

export interface LeaseRules {
  /** The lease is still good. It counts from the moment of asking. */
  isValid(tenant: LeaseHolderContext): boolean;
}

export const LEASE_RULES: LeaseRules = {
  isValid: (tenant) =>
    tenant.granted > 0 &&
    (tenant.term ? !hasExpired(tenant, tenant.granted) : tenant.granted >= tenant.round - 1),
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
  change: Partial<Term>,
): Partial<LeaseHolderContext> {
  return term ? { term: { ...term, ...change } } : {};
}

const lengthOf = ({ every, term }: LeaseHolderContext): number =>
  every * (term ? ROUNDS_PER_LEASE : 2);

export function runsOut(rules: LeaseRules, tenant: LeaseHolderContext): boolean {
  return !rules.isValid({ ...tenant, round: tenant.round + 1 });
}

/** The first request after a pause. From edition 3 it keeps asking for the length of a lease. */
export function begin(tenant: LeaseHolderContext): HolderUpdate {
  const { round } = tenant;
  const rounds = { firstRound: round + 1, lastRound: round + ROUNDS_PER_LEASE };
  return { ...requestLease({ ...tenant, grants: [] }), ...withTerm(tenant, rounds) };
}

export function requestLease(tenant: LeaseHolderContext): HolderUpdate {
  const { acceptors, every, term, grants } = tenant;
  const round = tenant.round + 1;
  const message: PmmcMessage = { protocol: 'pmmc', kind: 'lease', attempt: round };
  return {
    round,
    grants: term ? grants : [],
    outbox: [
      explain('lease.ask', { to: acceptors, isHeld: tenant.granted > 0 }),
      ...acceptors.map((to): Effect<PmmcRoleMessage> => ({ type: 'send', to, message })),
      scheduleLeaseRequest(every, every),
    ],
  };
}

/**
 * Another replica holds the lease, or several requested it at once, so existing grants must expire
 * first.
 */
export function pauseRequests(tenant: LeaseHolderContext): HolderUpdate {
  const length = lengthOf(tenant);
  if (!tenant.term) return { outbox: [scheduleLeaseRequest(length, 2 * length)] };
  // A round has passed, which matters for the age of late grants. Longer tries need longer pauses for rivals to part.
  return { round: tenant.round + 1, outbox: [scheduleLeaseRequest(length, 4 * length)] };
}

/** The holder's own clock expires the lease before any acceptor's does. */
export function giveUpLease(tenant: LeaseHolderContext): HolderUpdate {
  const { outbox = [] } = pauseRequests(tenant);
  return { granted: 0, upTo: null, outbox: [explain('lease.lapse', {}), ...outbox] };
}

/** Valid grants for its later rounds may still be in flight, so it does not pause. */
export function lapseAndAsk(tenant: LeaseHolderContext): HolderUpdate {
  const { outbox = [], ...asked } = requestLease({ ...tenant, granted: 0 });
  return {
    ...asked,
    ...withTerm(tenant, { lastRound: tenant.round + ROUNDS_PER_LEASE }),
    granted: 0,
    upTo: null,
    outbox: [explain('lease.lapse', {}), ...outbox],
  };
}

/**
 * Waiting for one lease is enough, and the old acceptors need not be asked. Every slot of the old configuration is chosen
 * by now. Any majority of later grants by its acceptors therefore reports its last slot, which their holder must apply
 * before it reads, and applying it moves that holder on too. Earlier grants end within one lease.
 */
export function move(
  tenant: LeaseHolderContext,
  { configuration }: ReconfiguredEvent,
): HolderUpdate {
  const { since, acceptors } = configuration;
  const length = lengthOf(tenant);
  return {
    acceptors,
    term: newTerm(since),
    granted: 0,
    grants: [],
    upTo: null,
    outbox: [
      explain('lease.move', { since, acceptors, length }),
      scheduleLeaseRequest(length, 2 * length),
    ],
  };
}

export function scheduleLeaseRequest(min: number, max: number): Effect<PmmcRoleMessage> {
  return { type: 'setTimer', name: LEASE_REQUEST_TIMER, after: [min, max] };
}

/** A late refusal shows the length of a round trip as well as a late grant does. */
export function isTooLate(tenant: LeaseHolderContext, { attempt }: GrantEvent): boolean {
  return tenant.term !== undefined && hasExpired(tenant, attempt);
}

export function reportTooShort(tenant: LeaseHolderContext, { from }: GrantEvent): HolderUpdate {
  const explanation = explain('lease.tooShort', { from, length: lengthOf(tenant) });
  return { ...withTerm(tenant, { isTooShort: true }), outbox: [explanation] };
}

/** Before edition 3, only answers to its latest request count. */
export function completesMajority(tenant: LeaseHolderContext, event: GrantEvent): boolean {
  if (!event.granted) return false;
  if (tenant.term) return roundGranted(tenant, withGrant(tenant, event)) > tenant.granted;
  if (event.attempt <= tenant.granted || event.attempt !== tenant.round) return false;
  return grantsOf(tenant, event).length === majoritySize(tenant.acceptors.length);
}

export function countGrant(tenant: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const { from, granted } = event;
  const explanation = explain('lease.count', { from, granted });
  return { ...(granted && { grants: withGrant(tenant, event) }), outbox: [explanation] };
}

/**
 * The first grants may predate the last command that the previous holder answered. Only replies to
 * a request made while holding the lease show how far a read must see.
 */
export function acquireLease(tenant: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const grants = withGrant(tenant, event);
  return {
    ...withTerm(tenant, { heldFrom: tenant.round + 1, isTooShort: false }),
    granted: tenant.term ? roundGranted(tenant, grants) : event.attempt,
    grants,
    upTo: null,
    outbox: [explain('lease.hold', { from: event.from })],
  };
}

export function extendLease(tenant: LeaseHolderContext, event: GrantEvent): HolderUpdate {
  const { term } = tenant;
  const grants = withGrant(tenant, event);
  const granted = term ? roundGranted(tenant, grants) : event.attempt;
  const highest = (term ? grants : grantsOf(tenant, event)).map((grant) => grant.highest);
  const upTo = granted < (term?.heldFrom ?? 0) ? null : Math.max(...highest, tenant.upTo ?? 0);
  const explanation = explain('lease.prolong', { from: event.from, upTo });
  return { granted, grants, upTo, outbox: [explanation] };
}

function withGrant(tenant: LeaseHolderContext, event: GrantEvent): readonly ReceivedGrant[] {
  if (tenant.term) return validGrants(tenant, tenant.term, event);
  const { from, attempt: round, highest } = event;
  const others = tenant.grants.filter((grant) => grant.from !== from || grant.round !== round);
  return [...others, { from, round, highest }];
}

const grantsOf = (tenant: LeaseHolderContext, event: GrantEvent) =>
  withGrant(tenant, event).filter(({ round }) => round === event.attempt);

// ---- the acceptor -------------------------------------------------------------------------------------------------

export function grant({ length }: LeaseGranterContext, event: LeaseRequestEvent): GranterUpdate {
  const { from, highest } = event;
  return {
    holder: from,
    outbox: [
      explain('lease.grant', { from, highest }),
      answer(event, true),
      { type: 'setTimer', name: LEASE_EXPIRY_TIMER, after: [length, length] },
    ],
  };
}

export function denyLease(
  { holder }: LeaseGranterContext,
  event: LeaseRequestEvent,
): GranterUpdate {
  return { outbox: [explain('lease.refuse', { from: event.from, holder }), answer(event, false)] };
}

export function expireLease({ holder }: LeaseGranterContext): GranterUpdate {
  return { holder: null, outbox: [explain('lease.expire', { holder })] };
}

function answer(
  { from, attempt, highest }: LeaseRequestEvent,
  granted: boolean,
): Effect<PmmcRoleMessage> {
  const message: PmmcMessage = { protocol: 'pmmc', kind: 'grant', granted, highest, attempt };
  return { type: 'send', to: from, message };
}
