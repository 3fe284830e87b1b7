import { assign, setup } from 'xstate';
import type { Ballot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { Address } from '../../sim/address';
import { createRoleStepper, type Outbox, type RoleState } from '../../sim/stepper';
import type { BasicRoleMessage } from './messages';
import { explainRule } from './ruleFacts';

/** The decided value of one instance, if this server knows it. */
export interface LearnerContext {
  readonly value: Value | null;
}

export interface DecidedEvent {
  readonly type: 'DECIDED';
  readonly from: Address;
  readonly ballot: Ballot;
  readonly value: Value;
}

export type LearnerState = RoleState<LearnerContext>;

type Update = Partial<LearnerContext> & Outbox<BasicRoleMessage>;

function learn({ from, ballot, value }: DecidedEvent): Update {
  return { value, outbox: [explainRule('learner.learn', { from, ballot, value })] };
}

/** A decision is final, so hearing it again changes nothing. */
function hearAgain(state: LearnerContext, { from, ballot }: DecidedEvent): Update {
  return { outbox: [explainRule('learner.hearAgain', { from, ballot, value: state.value })] };
}

const learner = setup({
  types: {} as { context: LearnerContext & Outbox<BasicRoleMessage>; events: DecidedEvent },
  actions: {
    learn: assign(({ event }) => learn(event)),
    'hear again': assign(({ context, event }) => hearAgain(context, event)),
  },
});

/** The learner of one instance. */
export const learnerMachine = learner.createMachine({
  id: 'learner',
  context: { value: null, outbox: [] },
  initial: 'unaware',
  states: {
    unaware: { on: { DECIDED: { target: 'decided', actions: 'learn' } } },
    decided: { on: { DECIDED: { actions: 'hear again' } } },
  },
});

export const learnerRole = createRoleStepper<LearnerContext, BasicRoleMessage, DecidedEvent>(
  learnerMachine,
);

export const INITIAL_LEARNER: LearnerState = learnerRole.initial({ value: null });
