import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import {
  existsWith,
  type MachineSettings,
  type TransitionMeta,
} from '#protocols/shared/roleMachine';
import type { ObservedTransition } from '#simulator/stepper';
import type { Snapshot } from '../../scenario/run.ts';

export interface StatechartTransition {
  readonly id: string;
  readonly from: string;
  /** The target state, which equals `from` for a self-transition. */
  readonly to: string;
  readonly event: string;
  readonly meta: TransitionMeta;
  readonly guard: string | null;
  readonly actions: readonly string[];
}

/**
 * A role's state machine as nodes and edges. Derived from the machine itself, so the diagram always
 * matches the code. States go by their labels.
 */
export interface Statechart {
  readonly protocol: Snapshot['protocol'];
  readonly role: string;
  readonly machineId: string;
  readonly initial: string;
  readonly states: readonly string[];
  /**
   * All transitions. Those with the same source state and event are in the order in which they are
   * tried.
   */
  readonly transitions: readonly StatechartTransition[];
}

const charts = new Map<Snapshot['protocol'], readonly Statechart[]>();

export function getStatecharts(protocol: Snapshot['protocol']): readonly Statechart[] {
  let known = charts.get(protocol);
  if (!known) {
    const { machines } = getRoleStatecharts(protocol);
    known = Object.entries(machines).map(([role, machine]) => chartOf(protocol, role, machine));
    charts.set(protocol, known);
  }
  return known;
}

/**
 * Returns the transitions of a state machine that can be taken under the given settings. The full
 * chart contains the transitions of all settings.
 */
export function getReachableTransitions(
  { initial, transitions }: Statechart,
  settings: MachineSettings,
): ReadonlySet<StatechartTransition> {
  const ours = transitions
    .filter(({ meta }) => existsWith(meta, settings))
    .filter((transition, i, all) => !all.slice(0, i).some((earlier) => hides(earlier, transition)));
  const used = new Set<StatechartTransition>();
  const reached = new Set([initial]);
  for (const state of reached) {
    for (const transition of ours.filter(({ from }) => from === state)) {
      used.add(transition);
      reached.add(transition.to);
    }
  }
  return used;
}

/**
 * Whether `earlier` prevents the other transition from ever being taken. It does if it has the same
 * source state and event, and either the same guard or none.
 */
function hides(
  earlier: StatechartTransition,
  { from, event, guard }: StatechartTransition,
): boolean {
  return (
    earlier.from === from &&
    earlier.event === event &&
    (earlier.guard === null || earlier.guard === guard)
  );
}

/**
 * Returns the name under which a state is shown. A state's id feeds the digests in links, so an
 * unclear one is given a `label` in its `meta` instead of being renamed.
 */
const getLabel = ({ key, meta }: AnyStateNode): string => meta?.label ?? key;

/** Returns the label of the state with this id, or null if the role is in no state. */
export function getStateLabel(
  { protocol, role }: Pick<Statechart, 'protocol' | 'role'>,
  id: string | null,
): string | null {
  const node = id !== null && getRoleStatecharts(protocol).machines[role]?.states[id];
  return node ? getLabel(node) : null;
}

function chartOf(
  protocol: Statechart['protocol'],
  role: string,
  machine: AnyStateMachine,
): Statechart {
  const nodes = Object.values(machine.states);
  return {
    protocol,
    role,
    machineId: machine.id,
    initial: getLabel(machine.states[String(machine.config.initial)] as AnyStateNode),
    states: nodes.map(getLabel),
    transitions: nodes.flatMap((node) =>
      [...node.transitions.values()]
        .flat()
        .map((transition, i) => ({ id: `${node.key} ${i}`, ...describeTransition(transition) })),
    ),
  };
}

type MachineTransition = ObservedTransition['transition'];

function describeTransition(transition: MachineTransition): Omit<StatechartTransition, 'id'> {
  const { source, target } = transition;
  return {
    from: getLabel(source),
    to: getLabel(target?.[0] ?? source),
    event: String(transition.eventType),
    meta: transition.meta ?? {},
    guard: nameOfPart(transition.guard),
    actions: transition.actions.flatMap((action) => nameOfPart(action) ?? []),
  };
}

const chartTransitions = new WeakMap<MachineTransition, StatechartTransition | undefined>();

/**
 * Returns the chart's transition that corresponds to a transition of a running machine. They are
 * compared by value, because each run builds its own machines for its settings and bugs.
 */
export function findChartTransition(
  chart: Statechart,
  transition: MachineTransition,
): StatechartTransition | undefined {
  if (!chartTransitions.has(transition)) {
    const wanted = JSON.stringify(describeTransition(transition));
    const found = chart.transitions.find(({ id: _, ...rest }) => JSON.stringify(rest) === wanted);
    chartTransitions.set(transition, found);
  }
  return chartTransitions.get(transition);
}

/**
 * Returns the name of an XState guard or action, which is either a string or an object with a
 * `type` and parameters.
 */
function nameOfPart(part: unknown): string | null {
  if (typeof part === 'string') return part;
  const type = part && typeof part === 'object' && 'type' in part ? part.type : null;
  return typeof type === 'string' ? type : null;
}
