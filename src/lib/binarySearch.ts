/**
 * Returns the first index below `count` for which `predicate` is true, or `count` if there is none.
 * The predicate must also be true for all later indexes.
 */
export function binarySearchFirst(count: number, predicate: (index: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
