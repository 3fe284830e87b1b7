/** In ascending order. */
export type ListIndexes = readonly number[];

/**
 * Indexes append-only lists, such as those of a trace. Each item is examined once, however many
 * lookups follow.
 * @param keyOf returns null to leave an item out
 */
export function createAppendOnlyIndex<T, K>(
  keyOf: (item: T) => K | null,
): (list: readonly T[]) => ReadonlyMap<K, ListIndexes> {
  const cache = new WeakMap<readonly T[], { noted: number; readonly places: Map<K, number[]> }>();
  return (list) => {
    const index = cache.get(list) ?? { noted: 0, places: new Map<K, number[]>() };
    cache.set(list, index);
    for (; index.noted < list.length; index.noted++) {
      const key = keyOf(list[index.noted] as T);
      if (key === null) continue;
      const indexes = index.places.get(key);
      if (indexes) indexes.push(index.noted);
      else index.places.set(key, [index.noted]);
    }
    return index.places;
  };
}

export const getItemsAt = <T>(list: readonly T[], indexes: ListIndexes = []): T[] =>
  indexes.map((position) => list[position] as T);
