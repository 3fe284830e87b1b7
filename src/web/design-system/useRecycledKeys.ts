import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Returns the React key of each item in a list. An item that stays keeps its key, and a new item
 * takes over the key of one that left the same place, because updating an element costs less than
 * replacing or moving it. Nothing is taken over while focus is inside `container`, so a focused
 * element keeps its meaning.
 */
export function useRecycledKeys<Id>(
  ids: readonly Id[],
  container: RefObject<Element | null>,
): readonly number[] {
  const committed = useRef<{ ids: readonly Id[]; keys: readonly number[] }>({ ids: [], keys: [] });
  const previous = committed.current;
  const previousIndexes = new Map(previous.ids.map((id, i) => [id, i]));
  const staying = new Set(ids);
  const hasFocus = Boolean(container.current?.contains(document.activeElement?.parentNode ?? null));
  let highestKey = previous.keys.reduce((a, b) => Math.max(a, b), 0);
  /** The first previous item after those that were kept or taken over. */
  let next = 0;
  const keys = ids.map((id) => {
    const isNextFree = !hasFocus && !staying.has(previous.ids[next] as Id);
    const index = previousIndexes.get(id) ?? (isNextFree ? next : -1);
    next = Math.max(next, index + 1);
    return previous.keys[index] ?? ++highestKey;
  });
  useLayoutEffect(() => {
    committed.current = { ids, keys };
  });
  return keys;
}
