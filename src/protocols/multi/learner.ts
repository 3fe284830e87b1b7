import { assign, setup } from 'xstate';
import { emptyIntMap, type IntMap } from '../../lib/intMap';
import type { Ballot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { Address } from '../../sim/address';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { ClearEvent } from './acceptor';
import * as rules from './learnerRules';
import type { MultiMessage } from './messages';

/** A server's log and execution progress. */
export interface LearnerContext {
  /** Decided values in slots above `cleared`. */
  readonly decided: IntMap<Value>;
  /** The end of the gap-free decided prefix, which is exactly what has been executed. */
  readonly executed: number;
  readonly cleared: number;
}

export interface LogEntry {
  readonly slot: number;
  readonly value: Value;
}

/** Decisions from the local leader or from another server. */
export interface DecidedEvent {
  readonly type: 'DECIDED';
  readonly from: Address;
  readonly entries: readonly LogEntry[];
}

/**
 * The leader of `ballot` announces that all slots up to `upTo` are decided. The local acceptor's
 * votes supply the values.
 */
export interface DecidedUpToEvent {
  readonly type: 'DECIDED_UP_TO';
  readonly from: Address;
  readonly ballot: Ballot;
  readonly upTo: number;
  readonly votes: IntMap<Vote>;
}

export type LearnerEvent = DecidedEvent | DecidedUpToEvent | ClearEvent;
export type LearnerState = RoleState<LearnerContext>;

const setUp = (learnerRules: rules.LearnerRules) =>
  setup({
    types: {} as { context: LearnerContext & Outbox<MultiMessage>; events: LearnerEvent },
    guards: {
      'leaves no hole': ({ context, event }) => rules.leavesNoHole(learnerRules, context, event),
      'is no news': ({ context, event }) => rules.hasNoNewEntries(learnerRules, context, event),
    },
    actions: {
      'learn and execute': assign(({ context, event }) =>
        rules.learn(learnerRules, context, event),
      ),
      clear: assign(({ context, event }) => rules.garbageCollect(context, event as ClearEvent)),
    },
  });

const learning = [
  { guard: 'is no news' },
  { guard: 'leaves no hole', target: 'in order', actions: 'learn and execute' },
  { target: 'hole', actions: 'learn and execute' },
] as const;
const on = { DECIDED: learning, DECIDED_UP_TO: learning, CLEAR: { actions: 'clear' } } as const;

const createLearnerMachine = (learnerRules: rules.LearnerRules) =>
  setUp(learnerRules).createMachine({
    id: 'learner',
    context: { decided: emptyIntMap(), executed: 0, cleared: 0, outbox: [] },
    initial: 'in order',
    states: { 'in order': { on }, hole: { on } },
  });

export type LearnerRole = RoleStepper<LearnerContext, MultiMessage, LearnerEvent>;

/**
 * Executes a slot only when it and all earlier slots are decided (DSLabs: "stable"; PMMC 2.1, R2
 * and R3).
 */
export const createLearnerRole = (learnerRules: rules.LearnerRules): LearnerRole =>
  createRoleStepper<LearnerContext, MultiMessage, LearnerEvent>(createLearnerMachine(learnerRules));

export const learnerRole = createLearnerRole(rules.LEARNER_RULES);
export const learnerMachine = learnerRole.machine;

export const INITIAL_LEARNER: LearnerState = learnerRole.initial({
  decided: emptyIntMap(),
  executed: 0,
  cleared: 0,
});
