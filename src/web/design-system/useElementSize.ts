import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '#lib/geometry';

/** Tracks the size of an element's border box. */
export function useElementSize<T extends HTMLElement>(): readonly [
  ref: RefObject<T | null>,
  size: Size,
] {
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  const update = useCallback((next: Size): void => {
    setSize((old) => (old.width === next.width && old.height === next.height ? old : next));
  }, []);
  return [useResizeObserver<T>(update), size];
}

/**
 * Calls `onSize` with an element's size when the element mounts, when it is resized, and when
 * `onSize` changes. Returns the ref to attach to the element.
 */
export function useResizeObserver<T extends HTMLElement>(
  onSize: (size: Size) => void,
): RefObject<T | null> {
  const ref = useRef<T>(null);
  const isMounted = useRef(false);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (): void =>
      onSize({ width: element.offsetWidth, height: element.offsetHeight });
    // Later measurements wait for the observer, which costs the browser no extra layout.
    if (!isMounted.current) measure();
    isMounted.current = true;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [onSize]);
  return ref;
}
