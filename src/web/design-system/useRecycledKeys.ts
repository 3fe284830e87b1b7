import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Returns a React key for each item in a list. An item that stays in the list keeps its key. A new
 * item reuses the key of an item that was removed from the same position, because updating an
 * element is cheaper than replacing or moving it. No keys are reused while the focus is inside
 * `container`, so that a focused element never turns into a different item.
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
  /**
   * The index of the next item in the previous list whose key a new item might reuse. It comes
   * after every item whose key has been kept or reused so far.
   */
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
