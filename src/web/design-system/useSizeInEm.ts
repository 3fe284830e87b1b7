import { type RefObject, useMemo } from 'react';
import type { Size } from '#lib/geometry';
import { useElementSize } from './useElementSize.ts';

/**
 * Tracks an element's size in em, relative to its own font size. The font size is read only on
 * resize, so it must not change unless the element's size does too.
 */
export function useSizeInEm<T extends HTMLElement>(): readonly [
  ref: RefObject<T | null>,
  size: Size,
] {
  const [ref, pixels] = useElementSize<T>();
  const size = useMemo(() => {
    const fontSize = ref.current && Number.parseFloat(getComputedStyle(ref.current).fontSize);
    return fontSize ? { width: pixels.width / fontSize, height: pixels.height / fontSize } : pixels;
  }, [ref, pixels]);
  return [ref, size];
}
