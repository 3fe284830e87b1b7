/*
 * A run is at rest when it has no stop left to play. Autoplay, Go to end, the timeline's forecast, a
 * slide's what-if and the outcome sentence all take that from this file.
 */

import { cursorAt, type RunCursor } from '../../history/visibleChanges.ts';
import type { Stop } from './stops.ts';
import { getStops, isCollectionStop } from './stops.ts';

/**
 * Whether *Play* continues from the event `eventIndex` to this stop: the stop must be later, and
 * more than a garbage collection. A leader garbage-collects soon after a request, which would
 * clear the log before anyone has read it. If nothing follows the collection, playback therefore
 * ends before it, and leaves it to the next press of *Play* or *Next phase*.
 */
export const isStopToPlay = (stop: Stop, eventIndex: number): boolean =>
  stop.step.eventIndex > eventIndex && !isCollectionStop(stop);

/** The stops at which *Play* pauses, from the cursor until nothing is left to play. */
export function* getStopsUntilRest(cursor: RunCursor): Generator<Stop> {
  for (const stop of getStops(cursor)) {
    if (isStopToPlay(stop, cursor.eventIndex)) yield stop;
    // The rounds that follow would push the wait that ended the duel out of the picture.
    if (stop.endsDuel && stop.step.eventIndex >= cursor.length) return;
  }
}

/** The next stop that Play goes to. Null if the run is at rest. */
export function findStopToPlay(cursor: RunCursor): Stop | null {
  const [stop] = getStopsUntilRest(cursor);
  return stop ?? null;
}

/**
 * Whether *Play* would have nothing left to play at the cursor, had the user done nothing
 * afterwards.
 */
export function isAtRest(cursor: RunCursor): boolean {
  const { eventIndex } = cursor;
  return findStopToPlay({ ...cursorAt(cursor, eventIndex), length: eventIndex }) === null;
}
