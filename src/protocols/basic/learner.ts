import type { Address } from '#simulator/address';
import type { Outbox, RoleState } from '#simulator/stepper';
import type { Ballot } from '../shared/ballot.ts';
import { setupRole } from '../shared/roleMachine.ts';
import type { Value } from '../shared/value.ts';
import type { BasicRoleMessage } from './messages.ts';
import { explainRule } from './ruleFacts.ts';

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

/** The learner of one instance. */
const LEARNER = {
  id: 'learner',
  initial: 'unaware',
  states: {
    unaware: { on: { DECIDED: { target: 'decided', actions: 'learn' } } },
    decided: { on: { DECIDED: { actions: 'ignore the repeat' } } },
  },
} as const;

type Update = Partial<LearnerContext> & Outbox<BasicRoleMessage>;

function learn(_learner: LearnerContext, { from, ballot, value }: DecidedEvent): Update {
  return { value, outbox: [explainRule('learner.learn', { from, ballot, value })] };
}

/** Handles a repeated decision. A decision is final, so hearing it again changes nothing. */
function hearAgain(state: LearnerContext, { from, ballot }: DecidedEvent): Update {
  return { outbox: [explainRule('learner.hearAgain', { from, ballot, value: state.value })] };
}

export const learnerRole = setupRole({
  types: {} as { context: LearnerContext; events: DecidedEvent; messages: BasicRoleMessage },
  actions: {
    learn,
    'ignore the repeat': hearAgain,
  },
}).createRole(LEARNER);

export const INITIAL_LEARNER: LearnerState = learnerRole.initial({ value: null });
