import { getServerState, type ServerState } from '#protocols/api/world';
import { getPresenter } from '#protocols/registry/presenters';
import { getRoleStatecharts } from '#protocols/registry/statecharts';
import type { Ballot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { type ObservedTransition, observeTransitions } from '#simulator/stepper';
import type { BranchRecords } from '../../history/branchRecords.ts';
import type { Run } from '../../scenario/run.ts';
import type { ServerSlot } from './inspector.ts';
import {
  findChartTransition,
  getReachableTransitions,
  getStatecharts,
  getStateLabel,
  type Statechart,
  type StatechartTransition,
} from './statecharts.ts';

/**
 * A role's state machine diagram, with the states and transitions that are reachable under a run's
 * settings.
 */
export interface RoleChart {
  readonly chart: Statechart;
  readonly used: ReadonlySet<StatechartTransition>;
  /** The reachable states, with those on the usual path first. */
  readonly states: readonly string[];
}

/**
 * The state of one role's state machine at one server just after an event, with the transitions
 * that it took.
 */
export interface RoleView {
  readonly machine: RoleChart;
  /**
   * The state machine's current state, or null if the server is down or runs no state machine for
   * this role.
   */
  readonly state: string | null;
  /**
   * A short text that says which state machine this is, if the server runs several for the role. If
   * it runs none, the text says why.
   */
  readonly note: string | null;
  /** The transitions taken in the event, in order. */
  readonly taken: readonly StatechartTransition[];
  /**
   * The most important transition taken: the last one that changed the state, or else the first
   * that had an effect.
   */
  readonly main: StatechartTransition | null;
  /** For each transition taken, the ballot of the event that caused it, if that event had one. */
  readonly ballots: ReadonlyMap<StatechartTransition, Ballot | undefined>;
}

export interface RoleCursor {
  readonly run: Run;
  readonly records: BranchRecords;
  readonly eventIndex: number;
}

/**
 * Returns the state of each role's state machine at a server after an event. The list has the same
 * roles in the same order for every server and event of a run.
 */
export function getRoleViews({ server, seq }: ServerSlot, cursor: RoleCursor): readonly RoleView[] {
  const statecharts = getRoleStatecharts(cursor.run.initial.protocol);
  const { state, transitions } = repeatEvent(server, cursor);
  return getRoleCharts(cursor.run).map((machine) => {
    const taken: StatechartTransition[] = [];
    const ballots = new Map<StatechartTransition, Ballot | undefined>();
    if (!state) return { machine, state: null, note: 'crashed', taken, ballots, main: null };
    const { chart } = machine;
    const own = transitions.filter(({ machineId }) => machineId === chart.machineId);
    const status = statecharts.getRoleStatus(chart.role, state, seq, own);
    const main =
      status.taken.findLast(({ before, after }) => before.value !== after.value) ??
      status.taken.find(({ hasEffects }) => hasEffects) ??
      status.taken.at(-1);
    for (const { transition, event } of status.taken) {
      const drawn = findChartTransition(chart, transition);
      if (!drawn) continue;
      taken.push(drawn);
      ballots.set(drawn, (event as { readonly ballot?: Ballot }).ballot);
    }
    return {
      machine,
      state: getStateLabel(chart, status.state),
      note: status.note ?? null,
      taken,
      ballots,
      main: (main && findChartTransition(chart, main.transition)) ?? null,
    };
  });
}

/**
 * Simulates an event again to observe which transitions a server's state machines take. Returns
 * those transitions and the server's state afterwards.
 */
function repeatEvent(
  server: Address,
  { run, records, eventIndex }: RoleCursor,
): { state: ServerState | null; transitions: readonly ObservedTransition[] } {
  const event = records.eventAt(eventIndex);
  const before =
    records.recordAt(eventIndex)?.node === server && records.snapshotAt(eventIndex - 1);
  if (!event || !before) {
    // A throttled view can ask for an event of a run that has just been replaced.
    const { world } = records.snapshotAt(eventIndex) ?? run.initial;
    return { state: getServerState(world, server), transitions: [] };
  }
  // Passing known violations skips the safety checks.
  const { result, transitions } = observeTransitions(() => run.step(before, event, []));
  return { state: getServerState(result.state.world, server), transitions };
}

const chartsByRun = new WeakMap<Run, readonly RoleChart[]>();

function getRoleCharts(run: Run): readonly RoleChart[] {
  const known = chartsByRun.get(run);
  if (known) return known;
  const { cluster } = run.scenario;
  const { hasRole } = getPresenter(cluster.protocol);
  const { summaries } = getRoleStatecharts(cluster.protocol);
  const charts = getStatecharts(cluster.protocol)
    .filter(({ role }) => hasRole(role, cluster))
    .map((chart): RoleChart => {
      const used = getReachableTransitions(chart, cluster);
      const reached = new Set([chart.initial, ...[...used].map(({ to }) => to)]);
      const usualPath = summaries[chart.role]?.usualPath ?? [];
      const ordered = new Set([...usualPath, ...chart.states]);
      return { chart, used, states: [...ordered].filter((state) => reached.has(state)) };
    });
  chartsByRun.set(run, charts);
  return charts;
}
