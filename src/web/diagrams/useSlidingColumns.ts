import { useLayoutEffect, useRef } from 'react';
import { useMediaQuery } from '../design-system/useMediaQuery.ts';

export const SLIDE_MS = 400;
/**
 * The timing of a column's sliding animation. An animation that starts during another is added to
 * it, so that the column does not jump.
 */
const SLIDE_TIMING = { duration: SLIDE_MS, easing: 'ease-in-out', composite: 'add' } as const;
/**
 * A column that has moved by less than this many em counts as not having moved, and is not
 * animated.
 */
const TOLERANCE = 0.3;
const OVERTAKEN_OPACITY = [1, 0.15, 0.15, 0.15, 1];

/**
 * Whether another column passes this one from left to right between two layouts. Their texts would
 * overlap during the animation.
 */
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
 * Slides columns to their new positions while `isMoving` is true, as it is during slow playback. A
 * column that another one passes fades out meanwhile.
 * @param places the x position of each column in em, by a stable key
 * @param findElements returns the elements that draw a column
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
    // A run's last event is drawn after playback has already stopped.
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
