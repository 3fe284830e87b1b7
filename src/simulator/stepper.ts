import type { AnyMachineSnapshot, AnyStateMachine, AnyStateNode, EventObject } from 'xstate';
import type { Effect } from './actor.ts';

export type RoleMachine = AnyStateMachine;

/** A role's XState state value and context, as plain data. */
export interface RoleState<C> {
  readonly value: string;
  readonly context: C;
}

/** Added to a role's context during a transition, to collect the effects its rules request. */
export interface Outbox<M> {
  readonly outbox: readonly Effect<M>[];
}

export interface RoleStep<C, M> {
  readonly state: RoleState<C>;
  readonly effects: readonly Effect<M>[];
}

/** Wraps a state machine in a pure step function. */
export interface RoleStepper<C, M, E extends EventObject> {
  readonly machine: RoleMachine;
  initial(context: C): RoleState<C>;
  step(state: RoleState<C>, event: E): RoleStep<C, M>;
}

type Transition = ReturnType<AnyStateMachine['getTransitionData']>[number];
type Assignment = (args: { context: unknown; event: EventObject }) => object;

/** A transition that a role's state machine took. */
export interface ObservedTransition {
  readonly machineId: string;
  readonly transition: Transition;
  readonly event: EventObject;
  readonly before: RoleState<unknown>;
  readonly after: RoleState<unknown>;
  readonly hasEffects: boolean;
}

let observed: ObservedTransition[] | null = null;

/**
 * Runs a synchronous function, and returns its result with the transitions that all roles took in
 * it, in order. Runs need not record transitions, because steps are pure and a view can repeat a
 * step to observe them.
 */
export function observeTransitions<T>(run: () => T): {
  readonly result: T;
  readonly transitions: readonly ObservedTransition[];
} {
  const outer = observed;
  const transitions: ObservedTransition[] = [];
  observed = transitions;
  try {
    return { result: run(), transitions };
  } finally {
    observed = outer;
  }
}

const UNSUPPORTED_KEYS = [
  'entry',
  'exit',
  'always',
  'after',
  'invoke',
  'onDone',
  'output',
] as const;
const NO_EFFECTS: readonly never[] = [];

export function createInitialState<C>(machine: RoleMachine, context: C): RoleState<C> {
  return { value: String(machine.config.initial), context };
}

/**
 * Creates a pure step function for a state machine from `setupRole`. The machine's states must be
 * flat, and each transition may have at most one action, a named `assign`. XState selects the
 * transition and evaluates the guards. The action is applied here, because XState's `transition()`
 * would create an actor on every call. A test checks that the result matches `transition()` and a
 * live actor.
 */
export function createRoleStepper<C, M, E extends EventObject>(
  machine: AnyStateMachine,
): RoleStepper<C, M, E> {
  refuseUnsupportedFeatures(machine);
  const snapshots = new Map<string, AnyMachineSnapshot>();

  /**
   * Returns an XState snapshot for a role's state. One snapshot is reused for each state value,
   * because resolving or copying a snapshot costs more than the step itself.
   */
  function snapshotOf(state: RoleState<C>): AnyMachineSnapshot {
    let snapshot = snapshots.get(state.value);
    if (!snapshot) {
      snapshot = machine.resolveState({ value: state.value, context: state.context as never });
      snapshots.set(state.value, snapshot);
    }
    snapshot.context = state.context;
    return snapshot;
  }

  function apply({ target, actions }: Transition, state: RoleState<C>, event: E): RoleStep<C, M> {
    const value = target?.[0]?.key ?? state.value;
    const { context } = state;
    if (actions.length === 0) return { state: { value, context }, effects: NO_EFFECTS };
    const { assignment } = machine.implementations.actions[String(actions[0])] as unknown as {
      readonly assignment: Assignment;
    };
    const { outbox, ...changes } = assignment({ context, event }) as C & Outbox<M>;
    return { state: { value, context: { ...context, ...changes } }, effects: outbox };
  }

  return {
    machine,
    initial: (context) => createInitialState(machine, context),
    step(state, event) {
      const [transition] = machine.getTransitionData(snapshotOf(state), event);
      if (!transition) return { state, effects: NO_EFFECTS };
      const step = apply(transition, state, event);
      observed?.push({
        machineId: machine.id,
        transition,
        event,
        before: state,
        after: step.state,
        hasEffects: step.effects.length > 0,
      });
      return step;
    },
  };
}

/**
 * Throws if a machine uses an XState feature that the stepper does not implement. Silently ignoring
 * the feature would make the machine's definition differ from what really runs.
 */
function refuseUnsupportedFeatures(machine: AnyStateMachine): void {
  const nodes: AnyStateNode[] = [machine.root, ...Object.values(machine.states)];
  for (const node of nodes) {
    const feature = findUnsupportedFeature(node);
    if (feature) throw new Error(`The stepper does not support ${feature}, which ${node.id} uses.`);
  }
}

function findUnsupportedFeature(node: AnyStateNode): string | undefined {
  const key = UNSUPPORTED_KEYS.find((one) => node.config[one] !== undefined);
  if (key) return `"${key}"`;
  const expectedType = node.parent ? 'atomic' : 'compound';
  if (node.type !== expectedType) return `${node.type} states`;
  if (typeof node.config.initial === 'object') return 'initial transitions';

  const isNamedAssignment = (action: unknown): boolean =>
    typeof action === 'string' &&
    'assignment' in (node.machine.implementations.actions[action] ?? {});
  for (const { actions, target = [] } of [...node.transitions.values()].flat()) {
    if (target.length > 1) return 'several targets';
    if (actions.length > 1) return 'several actions';
    if (!actions.every(isNamedAssignment)) return 'actions other than named assignments';
  }
  return undefined;
}
