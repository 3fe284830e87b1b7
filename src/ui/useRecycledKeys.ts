import { type RefObject, useLayoutEffect, useRef } from 'react';

/**
 * Returns the React key of each item in a list. An item that stays keeps its key, and a new item
 * takes over the key of one that left, because updating elements costs far less than replacing them.
 * Nothing is taken over while focus is inside `container`, so a focused element keeps its meaning.
 */
export function useRecycledKeys<Id>(
  ids: readonly Id[],
  container: RefObject<Element | null>,
): readonly number[] {
  const committed = useRef<ReadonlyMap<Id, number>>(new Map());
  const previous = committed.current;
  const staying = new Set(ids);
  const free = container.current?.querySelector(':focus')
    ? []
    : [...previous].filter(([id]) => !staying.has(id)).map(([, key]) => key);
  let highest = Math.max(0, ...previous.values());
  const keys = ids.map((id) => previous.get(id) ?? free.shift() ?? ++highest);
  useLayoutEffect(() => {
    committed.current = new Map(ids.map((id, i) => [id, keys[i] as number]));
  });
  return keys;
}
