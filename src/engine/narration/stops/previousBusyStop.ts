/*
 * Finds the point to which the *Previous* button goes back while the *Keep sending* switch is on.
 * The points at which playback pauses can only be computed forwards, so this scans the run again
 * from an earlier event.
 */

import type { Branch } from '../../history/branch.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { findLastAction } from '../facts/busyRunQueries.ts';
import { getRequestedAt } from '../facts/openRound.ts';
import { type BusyState, findBusyStop, isPhaseStop, passStop, ROUTINE_STATE } from './busyStops.ts';

/**
 * The maximum number of events that one press of the *Previous* button scans again. This is enough
 * for a recovery from a fault and the requests after it.
 */
const MAX_EARLIER_EVENTS = 500;

export interface BusyPlace {
  readonly eventIndex: number;
  readonly state: BusyState;
}

/**
 * Returns the point to which the *Previous* button goes back while the *Keep sending* switch is on,
 * or null if there is none.
 * @param isAtOutcome whether the current caption is the summary of a recovery. The result may then
 *   be at the current event, because that summary can share its event with the caption before it.
 */
export function findPreviousBusyStop(branch: Branch, isAtOutcome: boolean): BusyPlace | null {
  const getSnapshot = (eventIndex: number): Snapshot => branch.snapshotAt(eventIndex) as Snapshot;
  let place: BusyPlace = { eventIndex: findStart(branch), state: ROUTINE_STATE };
  let previous: BusyPlace | null = null;
  while (place.eventIndex < branch.eventIndex) {
    const { eventIndex } = place;
    const earlier = { ...branch, eventIndex, snapshot: getSnapshot(eventIndex) };
    const stop = findBusyStop(earlier, place.state);
    const hasEnded = stop.eventIndex === eventIndex && !place.state.isRecovering;
    if (hasEnded || stop.eventIndex > branch.eventIndex) break;
    const state = passStop(stop, place.state, getSnapshot(stop.eventIndex));
    place = { eventIndex: stop.eventIndex, state };
    const precedesOutcome = isAtOutcome && typeof state.topic === 'object';
    const isEarlier = stop.eventIndex < branch.eventIndex || precedesOutcome;
    if (isEarlier && isPhaseStop(stop, state)) previous = place;
  }
  return previous;
}

/**
 * Returns the event from which to scan the run again for earlier pauses. It is just before an
 * earlier request or fault, because the pauses after those do not depend on what came before.
 */
function findStart({ trace, eventIndex: cursor }: Branch): number {
  const eventIndex = Math.max(0, cursor - MAX_EARLIER_EVENTS);
  const begunAt = Math.max(
    getRequestedAt(trace, eventIndex),
    findLastAction({ trace, eventIndex }),
  );
  return Math.max(0, begunAt - 1);
}
