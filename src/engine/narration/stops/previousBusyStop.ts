/* The stops of Keep sending are found forwards, so Previous reads the run again from an earlier event. */

import type { Branch } from '../../history/branch.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { findLastAction } from '../facts/busyRunQueries.ts';
import { getRequestedAt } from '../facts/openRound.ts';
import { type BusyState, findBusyStop, isPhaseStop, passStop, ROUTINE_STATE } from './busyStops.ts';

/** The most events that one press of Previous reads again. That covers a recovery from a fault, and the requests after it. */
const MAX_EARLIER_EVENTS = 500;

export interface BusyPlace {
  readonly eventIndex: number;
  readonly state: BusyState;
}

/**
 * The place to which *Previous* goes back while *Keep sending* is on, or null. `isAtOutcome` says
 * that the caption is summing up a recovery. The result may then be at the cursor's own event,
 * since that summary can share its event with the caption before it.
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
 * The event from which to read the run again: just before an earlier request or fault, since the
 * stops after those do not depend on what came before.
 */
function findStart({ trace, eventIndex: cursor }: Branch): number {
  const eventIndex = Math.max(0, cursor - MAX_EARLIER_EVENTS);
  const begunAt = Math.max(
    getRequestedAt(trace, eventIndex),
    findLastAction({ trace, eventIndex }),
  );
  return Math.max(0, begunAt - 1);
}
