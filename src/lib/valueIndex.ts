import { changedKeys, emptyIntMap, getAt, type IntMap } from './intMap.ts';

/** Returns the highest key under which the map holds `value`, or -1 if there is none. */
export type ValueIndex<T> = (map: IntMap<T>, value: T) => number;

/**
 * Creates a function that finds the highest key with a given value in a map. The function accepts
 * any map, and is fast if the map shares most of its entries with the previous one that it was
 * given.
 */
export function createValueIndex<T>(): ValueIndex<T> {
  let indexed = emptyIntMap<T>();
  // Most values have one key, which is stored without a list to save memory.
  const keysByValue = new Map<T, number | number[]>();

  function getKeys(value: T): number[] {
    const keys = keysByValue.get(value) ?? [];
    return typeof keys === 'number' ? [keys] : keys;
  }

  function setKeys(value: T, keys: number[]): void {
    if (keys.length === 0) keysByValue.delete(value);
    else keysByValue.set(value, keys.length === 1 ? (keys[0] as number) : keys);
  }

  return (map, value) => {
    for (const key of changedKeys(indexed, map)) {
      const [removed, added] = [getAt(indexed, key), getAt(map, key)];
      if (removed !== undefined) {
        const keys = getKeys(removed);
        keys.splice(keys.lastIndexOf(key), 1);
        setKeys(removed, keys);
      }
      if (added !== undefined) {
        const keys = getKeys(added);
        keys.push(key);
        setKeys(added, keys);
      }
    }
    indexed = map;
    return getKeys(value).reduce((highest, key) => Math.max(highest, key), -1);
  };
}
