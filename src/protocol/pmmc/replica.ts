import { assign, setup } from 'xstate';
import type { Address } from '../../base/address';
import type { IntMap } from '../../base/intMap';
import { makeRole, type Outbox, type Role, type RoleState } from '../../base/stepper';
import type { Value } from '../value';
import type { Configuration } from './configuration';
import type { Letter } from './letters';
import type { Decision, Progress } from './messages';
import * as rules from './replicaRules';

/** Turns requests into proposals for slots, and performs what is decided in the order of the slots. */
export interface ReplicaContext {
  readonly window: number;
  /** The next slot that it has proposed nothing for. */
  readonly slotIn: number;
  /** The next slot to perform. */
  readonly slotOut: number;
  /** Commands that are proposed nowhere yet. */
  readonly requests: readonly Value[];
  /** What it proposed, and does not know to be decided or not. */
  readonly proposals: IntMap<Value>;
  /** Everything that it knows to be decided. */
  readonly decisions: IntMap<Value>;
  /** As they follow from what it has performed, the oldest first. */
  readonly configurations: readonly Configuration[];
  /** Its slot_out at the latest retry time-out. */
  readonly checkedAt: number;
  /** How many times it asked again. */
  readonly attempts: number;
  /** From edition 3: its own address, and the origin of each decided command that has one. */
  readonly self?: Address;
  readonly origins?: IntMap<Address>;
}

export interface RequestEvent {
  readonly type: 'REQUEST';
  readonly value: Value;
}

export interface DecisionEvent extends Decision {
  readonly type: 'DECISION';
  readonly from: Address;
}

/** It is time to tell these servers how far it is. */
export interface ReportEvent {
  readonly type: 'REPORT_DUE';
  readonly to: readonly Address[];
  readonly attempt: number;
}

export interface ProgressEvent extends Progress {
  readonly type: 'PROGRESS';
  readonly from: Address;
  /** The highest slot_out that the sender reported before. */
  readonly highest: number;
}

export type ReplicaEvent =
  | RequestEvent
  | DecisionEvent
  | ReportEvent
  | ProgressEvent
  | { readonly type: 'RETRY' };
export type ReplicaState = RoleState<ReplicaContext>;

const setUp = (judge: rules.ReplicaRules) =>
  setup({
    types: {} as { context: ReplicaContext & Outbox<Letter>; events: ReplicaEvent },
    guards: {
      'is in hand or decided': ({ context, event }) =>
        rules.isKnown(judge, context, (event as RequestEvent).value),
      'is no news': ({ context, event }) => rules.isNoNews(context, event as DecisionEvent),
      'sender is stuck behind': ({ context, event }) =>
        (event as ProgressEvent).slotOut < context.slotOut && judge.isStuck(event as ProgressEvent),
      'slot_out stands still': ({ context }) => rules.standsStill(context),
    },
    actions: {
      'take the request': assign(({ context, event }) =>
        rules.request(judge, context, event as RequestEvent),
      ),
      'ignore the request': assign(({ context, event }) =>
        rules.ignoreRequest(context, event as RequestEvent),
      ),
      'perform and propose': assign(({ context, event }) =>
        rules.learn(judge, context, event as DecisionEvent),
      ),
      'ignore the decision': assign(({ event }) => rules.ignoreDecision(event as DecisionEvent)),
      'ask again': assign(({ context }) => rules.askAgain(judge, context)),
      'note slot_out': assign(({ context }) => ({ checkedAt: context.slotOut, outbox: [] })),
      'report slot_out': assign(({ context, event }) =>
        rules.report(judge, context, event as ReportEvent),
      ),
      'teach it': assign(({ context, event }) => rules.teach(context, event as ProgressEvent)),
    },
  });

const machineOf = (judge: rules.ReplicaRules) =>
  setUp(judge).createMachine({
    id: 'replica',
    context: { ...rules.newReplica(1, []), outbox: [] },
    initial: 'serving',
    states: {
      serving: {
        on: {
          REQUEST: [
            { guard: 'is in hand or decided', actions: 'ignore the request' },
            { actions: 'take the request' },
          ],
          DECISION: [
            { guard: 'is no news', actions: 'ignore the decision' },
            { actions: 'perform and propose' },
          ],
          RETRY: [
            { guard: 'slot_out stands still', actions: 'ask again' },
            { actions: 'note slot_out' },
          ],
          REPORT_DUE: { actions: 'report slot_out' },
          PROGRESS: { guard: 'sender is stuck behind', actions: 'teach it' },
        },
      },
    },
  });

export type ReplicaRole = Role<ReplicaContext, Letter, ReplicaEvent>;

/** The replica of figure 1, without the state that its commands change: that is the service above it. */
export const makeReplica = (judge: rules.ReplicaRules): ReplicaRole =>
  makeRole<ReplicaContext, Letter, ReplicaEvent>(machineOf(judge));

export const replicaRole = makeReplica(rules.REPLICA_RULES);
export const replicaMachine = replicaRole.machine;
