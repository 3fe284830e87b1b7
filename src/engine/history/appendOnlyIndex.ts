import { bisectLeft } from 'd3-array';

/** Positions of items in a list, in ascending order. */
export type ListIndexes = readonly number[];

interface ListIndex<K> {
  /** The number of items at the start of the list that have been indexed so far. */
  noted: number;
  readonly places: Map<K, number[]>;
}

/**
 * Maps each list that began as a copy of another list to that original list and the number of items
 * that were copied.
 */
const ORIGINS = new WeakMap<readonly unknown[], readonly [readonly unknown[], number]>();

/**
 * Records that `copy` currently holds the same items as the start of `original`. An index of `copy`
 * (see `createAppendOnlyIndex`) then reuses the original's index for those items, instead of
 * examining them again.
 */
export function noteCopy<T>(copy: readonly T[], original: readonly T[]): void {
  ORIGINS.set(copy, [original, copy.length]);
}

/**
 * Creates a function that groups the positions of an append-only list's items by key. The result is
 * cached for each list and extended as the list grows, so each item is examined only once.
 * @param keyOf returns an item's key, or null to leave the item out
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
