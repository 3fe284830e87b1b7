import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import type { IntMap } from '../../base/intMap';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Ballot } from '../ballot';
import type { Configuration } from './configuration';
import type { Letter } from './letters';
import type { P1B, Pvalue } from './messages';
import * as rules from './scoutRules';

/** Phase 1 of one ballot, for the slots of one configuration. */
export interface ScoutContext {
  readonly ballot: Ballot;
  readonly configuration: Configuration;
  /** The acceptors that have not promised yet. */
  readonly waitfor: readonly Address[];
  /** Of what they reported, the highest pvalue of each slot. */
  readonly pvalues: IntMap<Pvalue>;
  readonly cleared: number;
  /** Sendings of its P1A so far. */
  readonly attempts: number;
  /** It has waited for a whole retry time-out. */
  readonly hasWaited: boolean;
}

export interface PromiseEvent extends P1B {
  readonly type: 'P1B';
  readonly from: Address;
}

/** From edition 3: a replica has applied every slot before the configuration that begins at `since`. */
export interface ReconfiguredEvent {
  readonly type: 'RECONFIGURED';
  readonly since: number;
}

export type ScoutEvent = { readonly type: 'BEGIN' | 'RETRY' } | PromiseEvent | ReconfiguredEvent;
export type ScoutState = RoleState<ScoutContext>;

const setUp = (judge: rules.ScoutRules) =>
  setup({
    types: {} as { context: ScoutContext & Outbox<Letter>; events: ScoutEvent },
    guards: {
      'its configuration has ended': ({ context, event }) =>
        context.configuration.since < (event as ReconfiguredEvent).since,
      'promised a higher ballot': ({ context, event }) =>
        rules.isPreempted(context, event as PromiseEvent),
      'completes a majority': ({ context, event }) =>
        rules.completesMajority(judge, context, event as PromiseEvent),
      'first promise': ({ context, event }) => rules.isFirst(context, event as PromiseEvent),
      'has waited long enough': ({ context }) => context.hasWaited,
    },
    actions: {
      'stop asking': assign(({ context }) => rules.stop(context)),
      'ask all acceptors': assign(({ context }) => rules.begin(context)),
      'ask again': assign(({ context }) => rules.askAgain(context)),
      'wait a little longer': assign({ hasWaited: true, outbox: [] }),
      'report adopted': assign(({ context, event }) =>
        rules.reportAdopted(judge, context, event as PromiseEvent),
      ),
      'report preempted': assign(({ context, event }) =>
        rules.reportPreempted(context, event as PromiseEvent),
      ),
      'count the promise': assign(({ context, event }) =>
        rules.count(judge, context, event as PromiseEvent),
      ),
    },
  });

const machineOf = (judge: rules.ScoutRules) =>
  setUp(judge).createMachine({
    id: 'scout',
    context: {
      ...rules.newScout({ round: 0, server: 1 }, { since: 1, acceptors: [], leaders: [] }),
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

export type ScoutRole = Role<ScoutContext, Letter, ScoutEvent>;

/** The scout of figure 6b: one ballot is all its life. */
export const makeScout = (judge: rules.ScoutRules): ScoutRole =>
  makeRole<ScoutContext, Letter, ScoutEvent>(machineOf(judge));

export const scoutRole = makeScout(rules.SCOUT_RULES);
export const scoutMachine = scoutRole.machine;
