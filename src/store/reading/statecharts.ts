import type { AnyStateMachine } from 'xstate';
import type { Cluster } from '../../scenarios/format';
import type { Moment } from '../../scenarios/run';
import { insideOf } from './inside';

/** One line of a machine's table: in this state, on this event, if the guard holds. */
export interface ChartTransition {
  readonly id: string;
  readonly from: string;
  /** The state itself, for a transition that stays. */
  readonly to: string;
  readonly event: string;
  readonly guard: string | null;
  readonly actions: readonly string[];
}

/** A role's machine as nodes and edges. Read off the machine itself, so the picture cannot lie. */
export interface Chart {
  readonly protocol: Moment['protocol'];
  readonly role: string;
  readonly initial: string;
  readonly states: readonly string[];
  readonly transitions: readonly ChartTransition[];
}

const charts = new Map<Moment['protocol'], readonly Chart[]>();

export function chartsOf(protocol: Moment['protocol']): readonly Chart[] {
  let known = charts.get(protocol);
  if (!known) {
    const { machines } = insideOf(protocol);
    known = Object.entries(machines).map(([role, machine]) => chartOf(protocol, role, machine));
    charts.set(protocol, known);
  }
  return known;
}

/** The settings of a cluster whose values machines name in their guards: what a preempted leader does, and so on. */
export type Policy = Cluster['preemption'] | Cluster['announce'] | `edition ${Cluster['edition']}`;

/** The transitions that a server of such a cluster can take. A machine holds all policies; a cluster has one of a kind. */
export function transitionsInUse(
  { initial, transitions }: Chart,
  ...policies: readonly Policy[]
): ReadonlySet<ChartTransition> {
  const ours = transitions.filter((transition) => {
    if (transition.guard?.includes('edition 3') && !policies.includes('edition 3')) return false;
    const policy = policyOf(transition);
    return policy
      ? policies.some((one) => one === policy)
      : !isOverruled(transition, transitions, policies);
  });
  const used = new Set<ChartTransition>();
  const reached = new Set([initial]);
  for (const state of reached) {
    for (const transition of ours.filter(({ from }) => from === state)) {
      used.add(transition);
      reached.add(transition.to);
    }
  }
  return used;
}

/** The policy that alone has this line: its guard says so, or only that policy sends such messages. */
const policyOf = ({ event, guard }: ChartTransition) =>
  event.startsWith('PRE_VOTE') ? 'pre-vote' : guard?.match(/, policy ([\w-]+)$/)?.[1];

/** An earlier line of the table has the same guard, for a policy that the cluster has. */
function isOverruled(
  { from, event, guard }: ChartTransition,
  transitions: readonly ChartTransition[],
  policies: readonly Policy[],
): boolean {
  return transitions.some(
    (other) =>
      other.from === from &&
      other.event === event &&
      policies.some((policy) => other.guard === `${guard}, policy ${policy}`),
  );
}

function chartOf(protocol: Chart['protocol'], role: string, machine: AnyStateMachine): Chart {
  const nodes = Object.values(machine.states);
  return {
    protocol,
    role,
    initial: String(machine.config.initial),
    states: nodes.map(({ key }) => key),
    transitions: nodes.flatMap((node) =>
      [...node.transitions.values()].flat().map((transition, i) => ({
        id: `${node.key} ${i}`,
        from: node.key,
        to: transition.target?.[0]?.key ?? node.key,
        event: String(transition.eventType),
        guard: nameOfPart(transition.guard),
        actions: transition.actions.flatMap((action) => nameOfPart(action) ?? []),
      })),
    ),
  };
}

/** Guards and actions are named in the machine, or named with parameters. */
function nameOfPart(part: unknown): string | null {
  if (typeof part === 'string') return part;
  const type = part && typeof part === 'object' && 'type' in part ? part.type : null;
  return typeof type === 'string' ? type : null;
}
