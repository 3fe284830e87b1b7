/*
 * Decides when a run is at rest, which means that it has no stop (a point at which playback pauses)
 * left to play. Autoplay, *Go to end*, the timeline's forecast, the changes that a viewer tries on
 * a slide, and the closing caption all use this one definition.
 */

import { cursorAt, type RunCursor } from '../../history/visibleChanges.ts';
import type { Stop } from './stops.ts';
import { getStops, isCollectionStop } from './stops.ts';

/**
 * Whether *Play* continues from the event `eventIndex` to this stop (a point at which playback
 * pauses). The stop must be later, and must be more than just garbage collection. A leader
 * garbage-collects soon after a request, which would clear the log before anyone has read it. If
 * nothing follows the collection, playback therefore ends before it, and the next press of *Play*
 * or *Next phase* plays it.
 */
export const isStopToPlay = (stop: Stop, eventIndex: number): boolean =>
  stop.step.eventIndex > eventIndex && !isCollectionStop(stop);

/**
 * Yields the points at which *Play* pauses, from the current event until nothing is left to play.
 */
export function* getStopsUntilRest(cursor: RunCursor): Generator<Stop> {
  for (const stop of getStops(cursor)) {
    if (isStopToPlay(stop, cursor.eventIndex)) yield stop;
    // The rounds that follow would scroll the wait that ended the duel out of view.
    if (stop.endsDuel && stop.step.eventIndex >= cursor.length) return;
  }
}

/** Returns the next point at which *Play* pauses, or null if the run has nothing left to play. */
export function findStopToPlay(cursor: RunCursor): Stop | null {
  const [stop] = getStopsUntilRest(cursor);
  return stop ?? null;
}

/**
 * Whether *Play* would have nothing left to play at the current event, ignoring any actions that
 * the user took later in the run.
 */
export function isAtRest(cursor: RunCursor): boolean {
  const { eventIndex } = cursor;
  return findStopToPlay({ ...cursorAt(cursor, eventIndex), length: eventIndex }) === null;
}
