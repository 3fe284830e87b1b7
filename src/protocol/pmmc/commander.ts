import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Ballot } from '../ballot';
import type { Value } from '../value';
import * as rules from './commanderRules';
import type { Configuration } from './configuration';
import type { Letter } from './letters';
import type { P2B, WithOrigin } from './messages';

/** Phase 2 of one slot in one ballot. */
export interface CommanderContext extends WithOrigin {
  readonly ballot: Ballot;
  readonly slot: number;
  readonly value: Value;
  readonly configuration: Configuration;
  readonly replicas: readonly Address[];
  /** The acceptors that have not accepted yet. */
  readonly waitfor: readonly Address[];
  /** Sendings of its P2A so far. */
  readonly attempts: number;
  /** It has waited for a whole retry time-out. */
  readonly hasWaited: boolean;
}

export interface VoteEvent extends P2B {
  readonly type: 'P2B';
  readonly from: Address;
}

/** From edition 3: its server has learned that the slots from `first` to `last` are decided. */
export interface DecidedEvent {
  readonly type: 'DECIDED';
  readonly first: number;
  readonly last: number;
}

export type CommanderEvent = { readonly type: 'BEGIN' | 'RETRY' } | VoteEvent | DecidedEvent;
export type CommanderState = RoleState<CommanderContext>;

const setUp = (judge: rules.CommanderRules) =>
  setup({
    types: {} as { context: CommanderContext & Outbox<Letter>; events: CommanderEvent },
    guards: {
      'includes its slot': ({ context, event }) =>
        rules.includesSlot(context, event as DecidedEvent),
      'slot is cleared': ({ event }) => (event as VoteEvent).cleared !== undefined,
      'follows a higher ballot': ({ context, event }) =>
        judge.isPreempted(context, event as VoteEvent),
      'has not adopted this ballot': ({ context, event }) =>
        rules.isBehind(context, event as VoteEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(judge, context, event as VoteEvent),
      'first vote': ({ context, event }) => rules.isFirst(context, event as VoteEvent),
      'has waited long enough': ({ context }) => context.hasWaited,
    },
    actions: {
      'stop asking': assign(({ context }) => rules.stop(context)),
      'ask all acceptors': assign(({ context }) => rules.begin(context)),
      'ask again': assign(({ context }) => rules.askAgain(context)),
      'wait a little longer': assign({ hasWaited: true, outbox: [] }),
      'tell the replicas': assign(({ context, event }) =>
        rules.decide(context, event as VoteEvent),
      ),
      'report preempted': assign(({ context, event }) =>
        rules.reportPreempted(context, event as VoteEvent),
      ),
      'count the vote': assign(({ context, event }) => rules.count(context, event as VoteEvent)),
      'send it the P1A': assign(({ context, event }) => rules.sendP1A(context, event as VoteEvent)),
    },
  });

const machineOf = (judge: rules.CommanderRules) =>
  setUp(judge).createMachine({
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

export type CommanderRole = Role<CommanderContext, Letter, CommanderEvent>;

/** The commander of figure 6a: one pvalue is all its life. */
export const makeCommander = (judge: rules.CommanderRules): CommanderRole =>
  makeRole<CommanderContext, Letter, CommanderEvent>(machineOf(judge));

export const commanderRole = makeCommander(rules.COMMANDER_RULES);
export const commanderMachine = commanderRole.machine;
