import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '../lib/geometry';

/** Tracks the size of an element's border box. */
export function useElementSize<T extends HTMLElement>(): readonly [
  ref: RefObject<T | null>,
  size: Size,
] {
  const ref = useRef<T>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const { offsetWidth: width, offsetHeight: height } = element;
      setSize((old) => (old.width === width && old.height === height ? old : { width, height }));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
