/* Plays one run of a comparison to its end, in a session that the page does not show. */

import { changedKeys } from '#lib/intMap';
import { getSlotFacts } from '#protocols/api/historyVariables';
import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { getNodeKvState, isProposing } from '#protocols/registry/serverQueries';
import type { KvDatabase } from '#protocols/shared/kv/index';
import type { Value } from '#protocols/shared/value';
import { hasTrait } from '#simulator/eventTraits';
import { type Action, isAction } from '../../history/externalEvents.ts';
import { hasBusyClient, hasMessageInFlight, isRunning } from '../../history/visibleChanges.ts';
import { toAction } from '../../history/whatIf.ts';
import { inheritValueStyles } from '../../narration/facts/valueBadges.ts';
import type { Scenario } from '../../scenario/format/index.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { isUnscripted } from '../../scenario/runKinds.ts';
import type { RunPath } from '../../scenario/sharing/replay.ts';
import { describeProgressObstacle } from '../../snapshot/obstacles.ts';
import { createSession, type Session } from '../session.ts';
import type { SessionState } from '../state/state.ts';

export interface RunToPlay {
  readonly scenario: Scenario;
  readonly path: RunPath;
  /** Whether to play beyond the path only if that would change the outcome. */
  readonly mayEndWithPath?: boolean;
}

export interface PlayedRun {
  readonly session: Session;
  /** The session's state at the end of the run. */
  readonly end: SessionState;
  /** Everything that the user and the script did, in order. */
  readonly actions: readonly Action[];
  /** Whether playback ends although more may come of the run, as it does in a livelock. */
  readonly isCutOff: boolean;
}

/** How many events beyond a run's end are simulated to see whether its outcome would still change. */
const PROBED_EVENTS = 600;

/**
 * Replays a run, and plays on as *Go to end* does. It yields the index of the event that it has
 * reached after each chunk of work.
 * @param page the session whose preferences and value colours the run takes
 * @param now returns the real time in milliseconds, by which chunks are measured
 */
export function* playRun(
  page: Session,
  { scenario, path, mayEndWithPath }: RunToPlay,
  now: () => number,
): Generator<number, PlayedRun, void> {
  const chunks: (() => void)[] = [];
  // Colours are kept by scenario, so opening the page's own object would change the page's colours.
  const copy = { ...scenario };
  const session = createSession(copy, null, {
    frames: { request: () => {}, requestWork: (chunk) => void chunks.push(chunk), now },
    storage: { load: () => page.store.getState().preferences, save: () => {} },
    prefersReducedMotion: () => true,
  });
  function* finishWork(): Generator<number, void, void> {
    for (let chunk = chunks.shift(); chunk; chunk = chunks.shift()) {
      yield session.store.getState().work?.event ?? 0;
      chunk();
    }
  }
  void session.openRunPath(copy, null, path, path.length, null);
  yield* finishWork();
  inheritValueStyles(session.record.getCurrentRun().run, page.record.getCurrentRun().run);
  if (!mayEndWithPath || (yield* isCutOff(session.store.getState()))) session.playback.finish();
  yield* finishWork();
  const state = session.store.getState();
  // A script's caption continues the one before it, so the run gets the caption for its outcome.
  const lesson = { ...state.lesson, text: null, point: null, slides: 0 };
  const end: SessionState = { ...state, lesson, captionTopic: 'outcome' };
  return { session, end, actions: yield* listActions(end), isCutOff: yield* isCutOff(end) };
}

function* listActions(end: SessionState): Generator<number, readonly Action[], void> {
  const { records, trace, scenario, length } = end;
  const departures = new Set(
    records.getCurrentRun().path.deviations.map(({ eventIndex }) => eventIndex + 1),
  );
  const [firstDeparture = Infinity] = departures;
  const hasScript = !isUnscripted(scenario);
  const actions: Action[] = [];
  for (let eventIndex = 1; eventIndex <= length; eventIndex++) {
    const event = records.eventAt(eventIndex) as ClusterEvent;
    if (event.type === 'wait') continue;
    if (hasTrait(event, 'scheduled')) {
      // Only the user or a script can make such an event happen out of turn.
      if (!departures.has(eventIndex) && !(hasScript && eventIndex < firstDeparture)) continue;
      yield length;
      const before = records.snapshotAt(eventIndex - 1) as Snapshot;
      // Once the user has left a script, even the events in their turn depart from it.
      const hasLeftLesson = eventIndex > firstDeparture;
      if (hasScript && !isAction({ event, before, hasLeftLesson })) continue;
    }
    actions.push(toAction(trace, { eventIndex, event }));
  }
  return actions;
}

/** Whether a run has a script, and the user has changed nothing. */
export const followsScript = ({ end: { scenario, lesson } }: PlayedRun): boolean =>
  !isUnscripted(scenario) && lesson.leftAtEvent === null;

/**
 * Whether a run may still choose a value, apply one or answer a client. A run that a fault keeps
 * from doing so has reached its end, and so has a script that leaves messages undelivered.
 */
function* isCutOff(end: SessionState): Generator<number, boolean, void> {
  const { snapshot, scenario, records, length } = end;
  const { world, protocol } = snapshot;
  if (isUnscripted(scenario) && world.delivery === 'manual')
    return hasMessageInFlight(world, (to) => isRunning(world, to));
  const hasProposer =
    !getProtocol(protocol).hasLeader &&
    world.nodes.some(({ state }) => state && isProposing(state));
  const isTrying = (hasBusyClient(world) || hasProposer) && !describeProgressObstacle(snapshot);
  for (const { eventIndex, before, after } of records.stepsAfter(length)) {
    if (isTrying || changesOutcome(before, after)) return true;
    if (eventIndex >= length + PROBED_EVENTS) break;
    yield length;
  }
  return false;
}

function changesOutcome(before: Snapshot, after: Snapshot): boolean {
  const isChanged = (read: (snapshot: Snapshot) => unknown): boolean =>
    JSON.stringify(read(before)) !== JSON.stringify(read(after));
  const slots = changedKeys(before.facts.instances, after.facts.instances);
  return (
    before.facts.nextRank !== after.facts.nextRank ||
    isChanged((snapshot) => slots.map((slot) => listChosen(snapshot, slot))) ||
    isChanged(listStores)
  );
}

/** Returns the different values that are chosen in a slot, oldest first. A bug can make it several. */
export const listChosen = ({ facts }: Snapshot, slot: number): readonly Value[] => [
  ...new Set(getSlotFacts(facts, slot).chosen.map(({ value }) => value)),
];

/** Returns each server's key/value store, in the order of the servers. */
export const listStores = ({ world }: Snapshot): readonly KvDatabase[] =>
  world.nodes.map((node) => getNodeKvState(node)?.database ?? []);
