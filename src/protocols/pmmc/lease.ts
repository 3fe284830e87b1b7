import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import * as rules from './leaseRules';
import type {
  GrantEvent,
  LeaseGranterContext,
  LeaseGranterEvent,
  LeaseHolderContext,
  LeaseHolderEvent,
  LeaseRequestEvent,
  ReconfiguredEvent,
} from './leaseTypes';
import type { PmmcRoleMessage } from './roleMessages';

// Reads that bypass the log (PMMC 4.5). At most one replica holds the lease at a time, and only it
// serves clients. Serialized state calls the holder `tenant` and the granter `landlord`.

export type LeaseHolderState = RoleState<LeaseHolderContext>;

const setUpLeaseHolder = (leaseRules: rules.LeaseRules) =>
  setup({
    types: {} as {
      context: LeaseHolderContext & Outbox<PmmcRoleMessage>;
      events: LeaseHolderEvent;
    },
    guards: {
      'lease runs out': ({ context }) => rules.expiresNextRound(leaseRules, context),
      'lease runs out, edition 3': ({ context }) =>
        context.term !== undefined && rules.expiresNextRound(leaseRules, context),
      'grants may still come': ({ context }) => context.round < (context.term?.lastRound ?? 0),
      'came after the lease ended': ({ context, event }) =>
        rules.isTooLate(context, event as GrantEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(context, event as GrantEvent),
    },
    actions: {
      'ask for the lease': assign(({ context }) => rules.startRequests(context)),
      'ask again': assign(({ context }) => rules.requestLease(context)),
      'give it up and ask again': assign(({ context }) => rules.expireAndRequestLease(context)),
      'report that the lease is too short': assign(({ context, event }) =>
        rules.reportTooShort(context, event as GrantEvent),
      ),
      'wait until the old lease ends': assign(({ context, event }) =>
        rules.moveToConfiguration(context, event as ReconfiguredEvent),
      ),
      'ask to renew it': assign(({ context }) => rules.requestLease(context)),
      'back off': assign(({ context }) => rules.pauseRequests(context)),
      'give it up': assign(({ context }) => rules.expireHeldLease(context)),
      'count the grant': assign(({ context, event }) =>
        rules.countGrant(context, event as GrantEvent),
      ),
      'hold it': assign(({ context, event }) => rules.acquireLease(context, event as GrantEvent)),
      'renew it': assign(({ context, event }) => rules.extendLease(context, event as GrantEvent)),
    },
  });

const always = {
  RECONFIGURED: { target: 'idle', actions: 'wait until the old lease ends' },
} as const;
const tooLate = {
  guard: 'came after the lease ended',
  actions: 'report that the lease is too short',
} as const;

const createLeaseHolderMachine = (leaseRules: rules.LeaseRules) =>
  setUpLeaseHolder(leaseRules).createMachine({
    id: 'tenant',
    context: { ...rules.createLeaseHolderContext([], 1), outbox: [] },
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
            { target: 'idle', actions: 'back off' },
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
            { actions: 'ask to renew it' },
          ],
          GRANT: [
            { guard: 'completes a majority', actions: 'renew it' },
            { actions: 'count the grant' },
          ],
        },
      },
    },
  });

export type LeaseHolderRole = RoleStepper<LeaseHolderContext, PmmcRoleMessage, LeaseHolderEvent>;

export const createLeaseHolderRole = (leaseRules: rules.LeaseRules): LeaseHolderRole =>
  createRoleStepper(createLeaseHolderMachine(leaseRules));

export const leaseHolderRole = createLeaseHolderRole(rules.LEASE_RULES);
export const leaseMachine = leaseHolderRole.machine;

export type LeaseGranterState = RoleState<LeaseGranterContext>;

const granter = setup({
  types: {} as {
    context: LeaseGranterContext & Outbox<PmmcRoleMessage>;
    events: LeaseGranterEvent;
  },
  guards: {
    'is the holder': ({ context, event }) => context.holder === (event as LeaseRequestEvent).from,
  },
  actions: {
    grant: assign(({ context, event }) => rules.grantLease(context, event as LeaseRequestEvent)),
    refuse: assign(({ context, event }) => rules.denyLease(context, event as LeaseRequestEvent)),
    'take it back': assign(({ context }) => rules.expireGrant(context)),
  },
});

export const leaseGranterRole: RoleStepper<
  LeaseGranterContext,
  PmmcRoleMessage,
  LeaseGranterEvent
> = createRoleStepper(
  granter.createMachine({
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
