import { type Effect, explain } from '../../base/actor';
import type { Address } from '../../base/address';
import type { Outbox } from '../../base/stepper';
import { majorityOf } from '../quorum';
import type {
  GrantEvent,
  GrantNote,
  LandlordContext,
  LeaseEvent,
  ReconfiguredEvent,
  TenantContext,
} from './lease';
import {
  hasExpired,
  newTerm,
  ROUNDS_PER_LEASE,
  roundGranted,
  type Term,
  validGrants,
} from './leaseTerm';
import type { Letter } from './letters';
import type { Message } from './messages';
import { GRANT, LEASE } from './settings';

type Asked = Partial<TenantContext> & Outbox<Letter>;
type Ruling = Partial<LandlordContext> & Outbox<Letter>;

export interface LeaseRules {
  /** The lease is still good. It counts from the moment of asking. */
  isValid(tenant: TenantContext): boolean;
}

export const LEASE_RULES: LeaseRules = {
  isValid: (tenant) =>
    tenant.granted > 0 &&
    (tenant.term ? !hasExpired(tenant, tenant.granted) : tenant.granted >= tenant.round - 1),
};

// ---- the replica --------------------------------------------------------------------------------------------------

export function newTenant(acceptors: readonly Address[], every: number): TenantContext {
  return { acceptors, every, round: 0, granted: 0, grants: [], upTo: null };
}

/** Changes the term, in the editions that have one. */
function withTerm({ term }: TenantContext, change: Partial<Term>): Partial<TenantContext> {
  return term ? { term: { ...term, ...change } } : {};
}

const lengthOf = ({ every, term }: TenantContext): number => every * (term ? ROUNDS_PER_LEASE : 2);

export function runsOut(rules: LeaseRules, tenant: TenantContext): boolean {
  return !rules.isValid({ ...tenant, round: tenant.round + 1 });
}

/** The first request after a pause. From edition 3 it keeps asking for the length of a lease. */
export function begin(tenant: TenantContext): Asked {
  const { round } = tenant;
  const rounds = { firstRound: round + 1, lastRound: round + ROUNDS_PER_LEASE };
  return { ...ask({ ...tenant, grants: [] }), ...withTerm(tenant, rounds) };
}

export function ask(tenant: TenantContext): Asked {
  const { acceptors, every, term, grants } = tenant;
  const round = tenant.round + 1;
  const message: Message = { protocol: 'pmmc', kind: 'lease', attempt: round };
  return {
    round,
    grants: term ? grants : [],
    outbox: [
      explain('lease.ask', { to: acceptors, isHeld: tenant.granted > 0 }),
      ...acceptors.map((to): Effect<Letter> => ({ type: 'send', to, message })),
      askLater(every, every),
    ],
  };
}

/** Somebody else holds it, or several asked at once: what each was granted has to run out first. */
export function pause(tenant: TenantContext): Asked {
  const length = lengthOf(tenant);
  if (!tenant.term) return { outbox: [askLater(length, 2 * length)] };
  // A round has passed, which matters for the age of late grants. Longer tries need longer pauses for rivals to part.
  return { round: tenant.round + 1, outbox: [askLater(length, 4 * length)] };
}

/** Its own clock says so, and it says so before that of any acceptor. */
export function lapse(tenant: TenantContext): Asked {
  const { outbox = [] } = pause(tenant);
  return { granted: 0, upTo: null, outbox: [explain('lease.lapse', {}), ...outbox] };
}

/** Valid grants for its later rounds may still be in flight, so it does not pause. */
export function lapseAndAsk(tenant: TenantContext): Asked {
  const { outbox = [], ...asked } = ask({ ...tenant, granted: 0 });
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
export function move(tenant: TenantContext, { configuration }: ReconfiguredEvent): Asked {
  const { since, acceptors } = configuration;
  const length = lengthOf(tenant);
  return {
    acceptors,
    term: newTerm(since),
    granted: 0,
    grants: [],
    upTo: null,
    outbox: [explain('lease.move', { since, acceptors, length }), askLater(length, 2 * length)],
  };
}

export function askLater(least: number, most: number): Effect<Letter> {
  return { type: 'setTimer', name: LEASE, after: [least, most] };
}

/** A late refusal shows the length of a round trip as well as a late grant does. */
export function isTooLate(tenant: TenantContext, { attempt }: GrantEvent): boolean {
  return tenant.term !== undefined && hasExpired(tenant, attempt);
}

export function reportTooShort(tenant: TenantContext, { from }: GrantEvent): Asked {
  const told = explain('lease.tooShort', { from, length: lengthOf(tenant) });
  return { ...withTerm(tenant, { isTooShort: true }), outbox: [told] };
}

/** Before edition 3, only answers to its latest request count. */
export function completesMajority(tenant: TenantContext, event: GrantEvent): boolean {
  if (!event.granted) return false;
  if (tenant.term) return roundGranted(tenant, withGrant(tenant, event)) > tenant.granted;
  if (event.attempt <= tenant.granted || event.attempt !== tenant.round) return false;
  return grantsOf(tenant, event).length === majorityOf(tenant.acceptors.length);
}

export function count(tenant: TenantContext, event: GrantEvent): Asked {
  const { from, granted } = event;
  const told = explain('lease.count', { from, granted });
  return { ...(granted && { grants: withGrant(tenant, event) }), outbox: [told] };
}

/**
 * The first answers may be older than the last command that the previous holder answered: only what acceptors say to a
 * question that was asked under the lease tells how far a read must see.
 */
export function hold(tenant: TenantContext, event: GrantEvent): Asked {
  const grants = withGrant(tenant, event);
  return {
    ...withTerm(tenant, { heldFrom: tenant.round + 1, isTooShort: false }),
    granted: tenant.term ? roundGranted(tenant, grants) : event.attempt,
    grants,
    upTo: null,
    outbox: [explain('lease.hold', { from: event.from })],
  };
}

export function holdLonger(tenant: TenantContext, event: GrantEvent): Asked {
  const { term } = tenant;
  const grants = withGrant(tenant, event);
  const granted = term ? roundGranted(tenant, grants) : event.attempt;
  const highest = (term ? grants : grantsOf(tenant, event)).map((grant) => grant.highest);
  const upTo = granted < (term?.heldFrom ?? 0) ? null : Math.max(...highest, tenant.upTo ?? 0);
  const told = explain('lease.prolong', { from: event.from, upTo });
  return { granted, grants, upTo, outbox: [told] };
}

function withGrant(tenant: TenantContext, event: GrantEvent): readonly GrantNote[] {
  if (tenant.term) return validGrants(tenant, tenant.term, event);
  const { from, attempt: round, highest } = event;
  const others = tenant.grants.filter((grant) => grant.from !== from || grant.round !== round);
  return [...others, { from, round, highest }];
}

const grantsOf = (tenant: TenantContext, event: GrantEvent) =>
  withGrant(tenant, event).filter(({ round }) => round === event.attempt);

// ---- the acceptor -------------------------------------------------------------------------------------------------

export function grant({ length }: LandlordContext, event: LeaseEvent): Ruling {
  const { from, highest } = event;
  return {
    holder: from,
    outbox: [
      explain('lease.grant', { from, highest }),
      answer(event, true),
      { type: 'setTimer', name: GRANT, after: [length, length] },
    ],
  };
}

export function refuse({ holder }: LandlordContext, event: LeaseEvent): Ruling {
  return { outbox: [explain('lease.refuse', { from: event.from, holder }), answer(event, false)] };
}

export function expire({ holder }: LandlordContext): Ruling {
  return { holder: null, outbox: [explain('lease.expire', { holder })] };
}

function answer({ from, attempt, highest }: LeaseEvent, granted: boolean): Effect<Letter> {
  const message: Message = { protocol: 'pmmc', kind: 'grant', granted, highest, attempt };
  return { type: 'send', to: from, message };
}
