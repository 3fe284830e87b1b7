import type { Micros } from './time.ts';

interface Due {
  readonly at: Micros;
}

/**
 * Inserts `item` after everything due no later, so queues stay sorted by `at`, then by insertion
 * order.
 */
export function enqueue<T extends Due>(queue: readonly T[], item: T): readonly T[] {
  let low = 0;
  let high = queue.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((queue[middle] as T).at <= item.at) low = middle + 1;
    else high = middle;
  }
  return queue.toSpliced(low, 0, item);
}

export function removeAt<T>(queue: readonly T[], index: number): readonly T[] {
  return queue.toSpliced(index, 1);
}

/**
 * Returns the queue without the items that match. If nothing matches, it returns the same array.
 */
export function removeWhere<T>(queue: readonly T[], matches: (item: T) => boolean): readonly T[] {
  return queue.some(matches) ? queue.filter((item) => !matches(item)) : queue;
}
