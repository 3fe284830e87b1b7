import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { CommanderContext, CommanderEvent, DecidedEvent, P2BEvent } from './commanderRules';
import * as rules from './commanderRules';
import type { PmmcRoleMessage } from './roleMessages';

export type CommanderState = RoleState<CommanderContext>;

const setUp = (commanderRules: rules.CommanderRules) =>
  setup({
    types: {} as { context: CommanderContext & Outbox<PmmcRoleMessage>; events: CommanderEvent },
    guards: {
      'includes its slot': ({ context, event }) =>
        rules.includesSlot(context, event as DecidedEvent),
      'slot is cleared': ({ event }) => (event as P2BEvent).cleared !== undefined,
      'follows a higher ballot': ({ context, event }) =>
        commanderRules.isPreempted(context, event as P2BEvent),
      'has not adopted this ballot': ({ context, event }) =>
        rules.needsP1A(context, event as P2BEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(commanderRules, context, event as P2BEvent),
      'first vote': ({ context, event }) => rules.isFirstVote(context, event as P2BEvent),
      'has waited long enough': ({ context }) => context.hasWaited,
    },
    actions: {
      'stop asking': assign(({ context }) => rules.stop(context)),
      'ask all acceptors': assign(({ context }) => rules.startCommander(context)),
      'ask again': assign(({ context }) => rules.resendP2A(context)),
      'wait a little longer': assign({ hasWaited: true, outbox: [] }),
      'tell the replicas': assign(({ context, event }) => rules.decide(context, event as P2BEvent)),
      'report preempted': assign(({ context, event }) =>
        rules.reportPreempted(context, event as P2BEvent),
      ),
      'count the vote': assign(({ context, event }) => rules.countVote(context, event as P2BEvent)),
      'send it the P1A': assign(({ context, event }) => rules.sendP1A(context, event as P2BEvent)),
    },
  });

const createCommanderMachine = (commanderRules: rules.CommanderRules) =>
  setUp(commanderRules).createMachine({
    id: 'commander',
    context: {
      ballot: { round: 0, server: 1 },
      slot: 1,
      value: '',
      configuration: { since: 1, acceptors: [], leaders: [] },
      replicas: [],
      waitfor: [],
      attempts: 0,
      hasWaited: false,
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
          DECIDED: { guard: 'includes its slot', target: 'stopped', actions: 'stop asking' },
          P2B: [
            { guard: 'slot is cleared', target: 'stopped', actions: 'stop asking' },
            { guard: 'follows a higher ballot', target: 'preempted', actions: 'report preempted' },
            { guard: 'has not adopted this ballot', actions: 'send it the P1A' },
            { guard: 'completes a majority', target: 'decided', actions: 'tell the replicas' },
            { guard: 'first vote', actions: 'count the vote' },
          ],
        },
      },
      decided: {},
      preempted: {},
      stopped: {},
    },
  });

export type CommanderRole = RoleStepper<CommanderContext, PmmcRoleMessage, CommanderEvent>;

/** The commander of figure 6a. It handles one pvalue, then exits. */
export const createCommanderRole = (commanderRules: rules.CommanderRules): CommanderRole =>
  createRoleStepper(createCommanderMachine(commanderRules));

export const commanderRole = createCommanderRole(rules.COMMANDER_RULES);
export const commanderMachine = commanderRole.machine;
