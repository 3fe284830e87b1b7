import type { HistoryPoint } from '#engine/history/branchManager';
import { countRequests } from '#engine/history/traceQueries';
import { hasBusyClient, hasMessageInFlight } from '#engine/history/visibleChanges';
import {
  findOtherStartingPoints,
  findStartBeforeViolation,
} from '#engine/scenario/explore/startingPoints';
import type { ExploreRequest, SearchBounds } from '#engine/scenario/explore/types';
import type { Run, Snapshot } from '#engine/scenario/run';
import type { Session } from '#engine/session/session';
import type { SessionState } from '#engine/session/state/state';
import type { ClusterEvent } from '#protocols/api/world';
import { isProposing } from '#protocols/registry/serverQueries';
import { ROOT_SNAPSHOT_ID } from '#simulator/history';

/** The starting point of a search, and where to attach a run found from it. */
export interface SearchStart {
  readonly place: HistoryPoint;
  /** The events that lead from `place` to `snapshot`. */
  readonly leadUp: readonly ClusterEvent[];
  readonly snapshot: Snapshot;
  /** For example, "event 12". */
  readonly label: string;
}

/** The snapshot at this event index of the current branch. */
function startAt(session: Session, depth: number): SearchStart {
  const snapshot = session.record.snapshotAt(depth) ?? session.store.getState().snapshot;
  const label = depth === 0 ? 'the beginning' : `event ${depth}`;
  return { place: session.actions.placeAt(depth), snapshot, leadUp: [], label };
}

export type StartChoice = 'here' | 'request' | 'beginning';

/** A search makes no requests itself, so where a run has come to rest it would have nothing to try. */
export function getDefaultStart({ snapshot, trace, eventIndex }: SessionState): StartChoice {
  const { world } = snapshot;
  const hasProposer = world.nodes.some(({ state }) => state && isProposing(state));
  if (hasMessageInFlight(world) || hasBusyClient(world) || hasProposer) return 'here';
  if (countRequests(trace, eventIndex) > 0) return 'request';
  return eventIndex === 0 ? 'beginning' : 'here';
}

export function getStart(session: Session, choice: StartChoice): SearchStart {
  const { snapshot, trace, eventIndex } = session.store.getState();
  if (choice === 'here') return startAt(session, eventIndex);
  const request = trace.requests[countRequests(trace, eventIndex) - 1];
  if (choice === 'beginning' || !request) return getStartAtBeginning(session);
  return withBugs(startAt(session, request.eventIndex), snapshot.world.broken ?? []);
}

/**
 * Starts after the script's initial calls, because a search makes none itself. The currently
 * enabled bugs are enabled there too.
 */
function getStartAtBeginning(session: Session): SearchStart {
  const { run } = session.record.getCurrentRun();
  const { events, snapshots } = playWhile(run, run.initial, isSetupEvent);
  const snapshot = snapshots.at(-1) ?? run.initial;
  const place = { run, path: [ROOT_SNAPSHOT_ID] };
  const { broken = [] } = session.store.getState().snapshot.world;
  return withBugs({ place, leadUp: events, snapshot, label: 'the scenario’s beginning' }, broken);
}

/** The same start with exactly these bugs enabled. */
function withBugs(start: SearchStart, broken: readonly string[]): SearchStart {
  const { place, leadUp, snapshot } = start;
  if (String(broken) === String(snapshot.world.broken ?? [])) return start;
  const rules: ClusterEvent = { type: 'rules', broken, at: snapshot.world.now };
  return { ...start, leadUp: [...leadUp, rules], snapshot: place.run.step(snapshot, rules).state };
}

/**
 * Other starting points, on the current branch and on its automatic continuation.
 * @param broken the bugs to enable there
 */
export function getAlternativeStarts(
  session: Session,
  broken: readonly string[],
): readonly SearchStart[] {
  const { eventIndex, length } = session.store.getState();
  const known = Array.from({ length }, (_, i) => session.record.eventAt(i + 1) as ClusterEvent);
  const tip = startAt(session, length);
  const { events, snapshots } = playWhile(
    tip.place.run,
    tip.snapshot,
    () => true,
    MAX_EVENTS_AHEAD,
  );
  const starts = findOtherStartingPoints([...known, ...events], eventIndex).map((at) => {
    if (at <= length) return withBugs(startAt(session, at), broken);
    const beyond = at - length;
    const snapshot = snapshots[beyond - 1] as Snapshot;
    const start = { ...tip, leadUp: events.slice(0, beyond), snapshot, label: `event ${at}` };
    return withBugs(start, broken);
  });
  return starts.filter(({ snapshot }) => snapshot.violations.length === 0);
}

/**
 * For finding a shorter counterexample to a property violated on the current branch. Starts after
 * the last call, network change or bug toggle before the violation, with bounds taken from the
 * known run.
 */
export function getStartBeforeViolation(
  session: Session,
  property: string,
): { readonly start: SearchStart; readonly bounds: SearchBounds } | null {
  const { snapshot } = session.store.getState();
  const end = snapshot.violations.find((violation) => violation.property === property)?.step;
  if (end === undefined) return null;
  const { from, bounds } = findStartBeforeViolation((index) => session.record.eventAt(index), end);
  return { start: startAt(session, from), bounds: { ...bounds, losses: 0, states: 4_000_000 } };
}

const MAX_EVENTS = 2000;
const MAX_EVENTS_AHEAD = 400;

/** Plays the script while its events are `wanted`. Returns them with the snapshot after each. */
function playWhile(
  run: Run,
  from: Snapshot,
  wanted: (event: ClusterEvent) => boolean,
  max = MAX_EVENTS,
) {
  const events: ClusterEvent[] = [];
  const snapshots: Snapshot[] = [];
  let snapshot = from;
  while (events.length < max && !run.isFinished(snapshot)) {
    const event = run.next(snapshot);
    if (!event || !wanted(event)) break;
    snapshot = run.step(snapshot, event).state;
    events.push(event);
    snapshots.push(snapshot);
  }
  return { events, snapshots };
}

const isSetupEvent = ({ type, at }: ClusterEvent): boolean =>
  at === 0 && type !== 'deliver' && type !== 'fire' && type !== 'wait';

/** Replaces the current run with the proof's cluster. */
export function openProofScenario(
  session: Session,
  { scenario, snapshot }: ExploreRequest,
): SearchStart {
  session.open(scenario, null);
  const { run } = session.record.getCurrentRun();
  const { events } = playWhile(run, run.initial, () => true);
  return {
    place: { run, path: [ROOT_SNAPSHOT_ID] },
    leadUp: events,
    snapshot,
    label: 'its beginning',
  };
}
