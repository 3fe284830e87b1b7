import { useLayoutEffect, useRef } from 'react';
import { useMediaQuery } from '../design-system/useMediaQuery.ts';

export const SLIDE_MS = 400;
/** A slide that begins during another adds to it, so that the column does not jump. */
const SLIDE_TIMING = { duration: SLIDE_MS, easing: 'ease-in-out', composite: 'add' } as const;
/** A column that is nearer than this to its old place, in em, has not moved. */
const TOLERANCE = 0.3;
const OVERTAKEN_OPACITY = [1, 0.15, 0.15, 0.15, 1];

/** Whether another column passes this one from left to right. The texts of both would lie on each other on the way. */
function isOvertaken<Key>(
  key: Key,
  before: ReadonlyMap<Key, number>,
  after: ReadonlyMap<Key, number>,
): boolean {
  const oldPlace = before.get(key) as number;
  const newPlace = after.get(key) as number;
  return [...before].some(
    ([other, place]) => place < oldPlace && (after.get(other) ?? newPlace) > newPlace,
  );
}

/**
 * While a run is being watched, columns that have to make room slide to their new places.
 * One that another overtakes fades meanwhile.
 * @param places where each column is, in em, by a key that it keeps
 * @param findElements the elements that draw a column
 */
export function useSlidingColumns<Key>(
  places: ReadonlyMap<Key, number>,
  isMoving: boolean,
  findElements: (key: Key) => Iterable<Element>,
): void {
  const isMotionReduced = useMediaQuery('(prefers-reduced-motion: reduce)');
  const previous = useRef(places);
  const wasMoving = useRef(isMoving);
  useLayoutEffect(() => {
    const before = previous.current;
    previous.current = places;
    // A run's last event is drawn when playback has already come to rest.
    const isWatched = isMoving || wasMoving.current;
    wasMoving.current = isMoving;
    if (!isWatched || isMotionReduced) return;
    const shifts = [...places]
      .map(([key, place]) => ({ key, shift: (before.get(key) ?? place) - place }))
      .filter(({ shift }) => Math.abs(shift) >= TOLERANCE);
    if (shifts.length === 0) return;
    for (const { key, shift } of shifts) {
      const transform = [`translateX(${shift}em)`, 'none'];
      const fades = isOvertaken(key, before, places);
      for (const element of findElements(key)) {
        element.animate?.({ transform }, SLIDE_TIMING);
        if (fades) element.animate?.({ opacity: OVERTAKEN_OPACITY }, SLIDE_MS);
      }
    }
    // A new column would cover those that are still on their way.
    for (const key of places.keys()) {
      if (before.has(key)) continue;
      for (const element of findElements(key))
        element.animate?.({ opacity: [0, 0, 0, 1] }, SLIDE_MS);
    }
  });
}
