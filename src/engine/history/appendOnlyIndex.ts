import { bisectLeft } from 'd3-array';

/** In ascending order. */
export type ListIndexes = readonly number[];

interface ListIndex<K> {
  /** How many items have been examined. */
  noted: number;
  readonly places: Map<K, number[]>;
}

/** For each list that began as a copy, the original and the number of items that were copied. */
const ORIGINS = new WeakMap<readonly unknown[], readonly [readonly unknown[], number]>();

/**
 * Records that a list is so far a copy of the beginning of another. Its indexes then take those
 * items from the original's indexes, instead of examining them again.
 */
export function noteCopy<T>(copy: readonly T[], original: readonly T[]): void {
  ORIGINS.set(copy, [original, copy.length]);
}

/**
 * Indexes append-only lists, such as those of a trace. Each item is examined once, however many
 * lookups follow.
 * @param keyOf returns null to leave an item out
 */
export function createAppendOnlyIndex<T, K>(
  keyOf: (item: T) => K | null,
): (list: readonly T[]) => ReadonlyMap<K, ListIndexes> {
  const cache = new WeakMap<readonly T[], ListIndex<K>>();

  function beginIndex(list: readonly T[]): ListIndex<K> {
    const [original, noted] = ORIGINS.get(list) ?? [null, 0];
    const places = new Map<K, number[]>();
    for (const [key, indexes] of original ? getPlaces(original as readonly T[]) : []) {
      const count = bisectLeft(indexes, noted);
      if (count > 0) places.set(key, indexes.slice(0, count));
    }
    return { noted, places };
  }

  function getPlaces(list: readonly T[]): ReadonlyMap<K, ListIndexes> {
    const index = cache.get(list) ?? beginIndex(list);
    cache.set(list, index);
    for (; index.noted < list.length; index.noted++) {
      const key = keyOf(list[index.noted] as T);
      if (key === null) continue;
      const indexes = index.places.get(key);
      if (indexes) indexes.push(index.noted);
      else index.places.set(key, [index.noted]);
    }
    return index.places;
  }

  return getPlaces;
}

export const getItemsAt = <T>(list: readonly T[], indexes: ListIndexes = []): T[] =>
  indexes.map((position) => list[position] as T);
