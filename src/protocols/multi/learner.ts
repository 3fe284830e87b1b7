import { assign, setup } from 'xstate';
import { emptyIntMap } from '../../lib/intMap';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { ClearEvent } from './acceptorRules';
import type { LearnerContext, LearnerEvent } from './learnerRules';
import * as rules from './learnerRules';
import type { MultiMessage } from './messages';

export type LearnerState = RoleState<LearnerContext>;

const setUp = (learnerRules: rules.LearnerRules) =>
  setup({
    types: {} as { context: LearnerContext & Outbox<MultiMessage>; events: LearnerEvent },
    guards: {
      'leaves no hole': ({ context, event }) => rules.leavesNoHole(learnerRules, context, event),
      'is already known': ({ context, event }) =>
        rules.hasNoNewEntries(learnerRules, context, event),
    },
    actions: {
      'learn and execute': assign(({ context, event }) =>
        rules.learn(learnerRules, context, event),
      ),
      clear: assign(({ context, event }) => rules.garbageCollect(context, event as ClearEvent)),
    },
  });

const learning = [
  { guard: 'is already known' },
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
  createRoleStepper(createLearnerMachine(learnerRules));

export const learnerRole = createLearnerRole(rules.LEARNER_RULES);
export const learnerMachine = learnerRole.machine;

export const INITIAL_LEARNER: LearnerState = learnerRole.initial({
  decided: emptyIntMap(),
  executed: 0,
  cleared: 0,
});
