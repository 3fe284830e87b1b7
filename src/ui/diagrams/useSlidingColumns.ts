import { useLayoutEffect, useRef } from 'react';
import { useMediaQuery } from '../useMediaQuery';

export const SLIDE_MS = 400;
/** A column that is nearer than this to its old place, in em, has not moved. */
const TOLERANCE = 0.3;

/**
 * While a run is being watched, columns that have to make room slide to their new places.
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
  useLayoutEffect(() => {
    const before = previous.current;
    previous.current = places;
    if (!isMoving || isMotionReduced) return;
    for (const [key, place] of places) {
      const shift = (before.get(key) ?? place) - place;
      if (Math.abs(shift) < TOLERANCE) continue;
      const transform = [`translateX(${shift}em)`, 'none'];
      // A slide that begins during another adds to it, so that the column does not jump.
      const timing = { duration: SLIDE_MS, easing: 'ease-in-out', composite: 'add' } as const;
      for (const element of findElements(key)) element.animate?.({ transform }, timing);
    }
  });
}
