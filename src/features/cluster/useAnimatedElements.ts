import { type RefCallback, useLayoutEffect, useRef } from 'react';
import { useClockEffect, useRenderClock } from '../../page/hooks/useSession';
import type { Micros } from '../../sim/time';

/**
 * A registry of elements that the playback clock positions. React only mounts and unmounts them.
 */
export interface AnimatedElements {
  register(key: string): RefCallback<SVGGElement>;
}

/** Calls `draw` before every frame, with a lookup for the registered elements. */
export function useAnimatedElements(
  draw: (now: Micros, element: (key: string) => SVGGElement | undefined) => void,
): AnimatedElements {
  const clock = useRenderClock();
  const elements = useRef(new Map<string, SVGGElement>());
  const callbacks = useRef(new Map<string, RefCallback<SVGGElement>>());
  const drawAll = (now: Micros) => draw(now, (key) => elements.current.get(key));
  // Position new elements before they are painted, or they would flash at the origin.
  useLayoutEffect(() => drawAll(clock.now()));
  useClockEffect(drawAll);

  function register(key: string): RefCallback<SVGGElement> {
    const known = callbacks.current.get(key);
    if (known) return known;
    const callback = (element: SVGGElement | null) => {
      if (element) {
        elements.current.set(key, element);
        callbacks.current.set(key, callback);
      } else {
        elements.current.delete(key);
        callbacks.current.delete(key);
      }
    };
    callbacks.current.set(key, callback);
    return callback;
  }
  return { register };
}
