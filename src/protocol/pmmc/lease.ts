import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Configuration } from './configuration';
import * as rules from './leaseRules';
import type { Term } from './leaseTerm';
import type { Letter } from './letters';
import type { Grant, Lease } from './messages';

// Reads without a slot (PMMC 4.5): at most one replica at a time holds a lease, and it alone deals with clients.

/** A replica that asks for the lease, or holds it. */
export interface TenantContext {
  readonly acceptors: readonly Address[];
  /** Milliseconds between rounds: half a lease, or from edition 3 a quarter. */
  readonly every: number;
  /** How many times it asked. */
  readonly round: number;
  /** The latest round that a majority granted; 0 for none. */
  readonly granted: number;
  /** The grants that came since it last asked; from edition 3, each acceptor's latest one. */
  readonly grants: readonly GrantNote[];
  /** With the lease, everything up to this slot must be performed before a read; null while it does not know. */
  readonly upTo: number | null;
  /** Absent before edition 3. */
  readonly term?: Term;
}

export interface GrantNote {
  readonly from: Address;
  readonly round: number;
  /** The last slot in which that acceptor had accepted anything. */
  readonly highest: number;
}

export interface GrantEvent extends Grant {
  readonly type: 'GRANT';
  readonly from: Address;
}

/** From edition 3: its replica has applied every slot before this configuration. */
export interface ReconfiguredEvent {
  readonly type: 'RECONFIGURED';
  readonly configuration: Configuration;
}

export type TenantEvent = { readonly type: 'DUE' } | GrantEvent | ReconfiguredEvent;
export type TenantState = RoleState<TenantContext>;

const setUpTenant = (judge: rules.LeaseRules) =>
  setup({
    types: {} as { context: TenantContext & Outbox<Letter>; events: TenantEvent },
    guards: {
      'lease runs out': ({ context }) => rules.runsOut(judge, context),
      'lease runs out, edition 3': ({ context }) =>
        context.term !== undefined && rules.runsOut(judge, context),
      'grants may still come': ({ context }) => context.round < (context.term?.lastRound ?? 0),
      'came after the lease ended': ({ context, event }) =>
        rules.isTooLate(context, event as GrantEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(context, event as GrantEvent),
    },
    actions: {
      'ask for the lease': assign(({ context }) => rules.begin(context)),
      'ask again': assign(({ context }) => rules.ask(context)),
      'give it up and ask again': assign(({ context }) => rules.lapseAndAsk(context)),
      'report that the lease is too short': assign(({ context, event }) =>
        rules.reportTooShort(context, event as GrantEvent),
      ),
      'wait until the old lease ends': assign(({ context, event }) =>
        rules.move(context, event as ReconfiguredEvent),
      ),
      'ask to prolong it': assign(({ context }) => rules.ask(context)),
      'pause for a while': assign(({ context }) => rules.pause(context)),
      'give it up': assign(({ context }) => rules.lapse(context)),
      'count the grant': assign(({ context, event }) => rules.count(context, event as GrantEvent)),
      'hold it': assign(({ context, event }) => rules.hold(context, event as GrantEvent)),
      'hold it longer': assign(({ context, event }) =>
        rules.holdLonger(context, event as GrantEvent),
      ),
    },
  });

const always = {
  RECONFIGURED: { target: 'idle', actions: 'wait until the old lease ends' },
} as const;
const tooLate = {
  guard: 'came after the lease ended',
  actions: 'report that the lease is too short',
} as const;

const tenantMachineOf = (judge: rules.LeaseRules) =>
  setUpTenant(judge).createMachine({
    id: 'tenant',
    context: { ...rules.newTenant([], 1), outbox: [] },
    initial: 'idle',
    states: {
      idle: {
        on: { ...always, DUE: { target: 'asking', actions: 'ask for the lease' }, GRANT: tooLate },
      },
      asking: {
        on: {
          ...always,
          DUE: [
            { guard: 'grants may still come', actions: 'ask again' },
            { target: 'idle', actions: 'pause for a while' },
          ],
          GRANT: [
            tooLate,
            { guard: 'completes a majority', target: 'holding', actions: 'hold it' },
            { actions: 'count the grant' },
          ],
        },
      },
      holding: {
        on: {
          ...always,
          DUE: [
            {
              guard: 'lease runs out, edition 3',
              target: 'asking',
              actions: 'give it up and ask again',
            },
            { guard: 'lease runs out', target: 'idle', actions: 'give it up' },
            { actions: 'ask to prolong it' },
          ],
          GRANT: [
            { guard: 'completes a majority', actions: 'hold it longer' },
            { actions: 'count the grant' },
          ],
        },
      },
    },
  });

export type TenantRole = Role<TenantContext, Letter, TenantEvent>;

export const makeTenant = (judge: rules.LeaseRules): TenantRole =>
  makeRole<TenantContext, Letter, TenantEvent>(tenantMachineOf(judge));

export const tenantRole = makeTenant(rules.LEASE_RULES);
export const leaseMachine = tenantRole.machine;

/** What an acceptor has granted. */
export interface LandlordContext {
  readonly holder: Address | null;
  /** The length of a lease, milliseconds. */
  readonly length: number;
}

export interface LeaseEvent extends Lease {
  readonly type: 'LEASE';
  readonly from: Address;
  /** What the acceptor beside it accepted last. */
  readonly highest: number;
}

export type LandlordEvent = { readonly type: 'EXPIRED' } | LeaseEvent;
export type LandlordState = RoleState<LandlordContext>;

const landlord = setup({
  types: {} as { context: LandlordContext & Outbox<Letter>; events: LandlordEvent },
  guards: {
    'is the holder': ({ context, event }) => context.holder === (event as LeaseEvent).from,
  },
  actions: {
    grant: assign(({ context, event }) => rules.grant(context, event as LeaseEvent)),
    refuse: assign(({ context, event }) => rules.refuse(context, event as LeaseEvent)),
    'take it back': assign(({ context }) => rules.expire(context)),
  },
});

export const landlordRole: Role<LandlordContext, Letter, LandlordEvent> = makeRole(
  landlord.createMachine({
    id: 'landlord',
    context: { holder: null, length: 1, outbox: [] },
    initial: 'free',
    states: {
      free: { on: { LEASE: { target: 'let', actions: 'grant' } } },
      let: {
        on: {
          LEASE: [{ guard: 'is the holder', actions: 'grant' }, { actions: 'refuse' }],
          EXPIRED: { target: 'free', actions: 'take it back' },
        },
      },
    },
  }),
);
