import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { PmmcRoleMessage } from './roleMessages';
import type { P1BEvent, ReconfiguredEvent, ScoutContext, ScoutEvent } from './scoutRules';
import * as rules from './scoutRules';

export type ScoutState = RoleState<ScoutContext>;

const setUp = (scoutRules: rules.ScoutRules) =>
  setup({
    types: {} as { context: ScoutContext & Outbox<PmmcRoleMessage>; events: ScoutEvent },
    guards: {
      'its configuration has ended': ({ context, event }) =>
        context.configuration.since < (event as ReconfiguredEvent).since,
      'promised a higher ballot': ({ context, event }) =>
        rules.isPreempted(context, event as P1BEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(scoutRules, context, event as P1BEvent),
      'first promise': ({ context, event }) => rules.isFirstPromise(context, event as P1BEvent),
      'has waited long enough': ({ context }) => context.hasWaited,
    },
    actions: {
      'stop asking': assign(({ context }) => rules.stop(context)),
      'ask all acceptors': assign(({ context }) => rules.startScout(context)),
      'ask again': assign(({ context }) => rules.resendP1A(context)),
      'wait a little longer': assign({ hasWaited: true, outbox: [] }),
      'report adopted': assign(({ context, event }) =>
        rules.reportAdopted(scoutRules, context, event as P1BEvent),
      ),
      'report preempted': assign(({ context, event }) =>
        rules.reportPreempted(context, event as P1BEvent),
      ),
      'count the promise': assign(({ context, event }) =>
        rules.countPromise(scoutRules, context, event as P1BEvent),
      ),
    },
  });

const createScoutMachine = (scoutRules: rules.ScoutRules) =>
  setUp(scoutRules).createMachine({
    id: 'scout',
    context: {
      ...rules.createScoutContext(
        { round: 0, server: 1 },
        { since: 1, acceptors: [], leaders: [] },
      ),
      outbox: [],
    },
    initial: 'waiting',
    states: {
      waiting: {
        on: {
          BEGIN: { actions: 'ask all acceptors' },
          RETRY: [
            { guard: 'has waited long enough', actions: 'ask again' },
            { actions: 'wait a little longer' },
          ],
          RECONFIGURED: {
            guard: 'its configuration has ended',
            target: 'stopped',
            actions: 'stop asking',
          },
          P1B: [
            {
              guard: 'promised a higher ballot',
              target: 'preempted',
              actions: 'report preempted',
            },
            { guard: 'completes a majority', target: 'adopted', actions: 'report adopted' },
            { guard: 'first promise', actions: 'count the promise' },
          ],
        },
      },
      adopted: {},
      preempted: {},
      stopped: {},
    },
  });

export type ScoutRole = RoleStepper<ScoutContext, PmmcRoleMessage, ScoutEvent>;

/** The scout of figure 6b. It handles one ballot, then exits. */
export const createScoutRole = (scoutRules: rules.ScoutRules): ScoutRole =>
  createRoleStepper(createScoutMachine(scoutRules));

export const scoutRole = createScoutRole(rules.SCOUT_RULES);
export const scoutMachine = scoutRole.machine;
