import { type RefObject, useEffect, useRef } from 'react';

/**
 * Returns a ref for a scrollable list. Whenever `key` changes, the list scrolls to centre its
 * `aria-current` lines. No ancestor of the list is scrolled.
 */
export function useScrollToCurrent<T extends HTMLElement>(key: string): RefObject<T | null> {
  const list = useRef<T>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says when other lines are marked
  useEffect(() => {
    const element = list.current;
    const lines = [...(element?.querySelectorAll<HTMLElement>('[aria-current]') ?? [])];
    const [first, last] = [lines[0], lines.at(-1)];
    if (!element || !first || !last) return;
    const middle = (first.offsetTop + last.offsetTop + last.offsetHeight) / 2;
    element.scrollTop = Math.min(first.offsetTop, middle - element.clientHeight / 2);
  }, [key]);
  return list;
}
