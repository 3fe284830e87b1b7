import { describe, expect, test } from 'vitest';
import { findSideBoundaries, getRingOrder } from './partitionSides';

describe('the ring order', () => {
  test('is the address order without a partition', () => {
    expect(getRingOrder(5, null)).toEqual([1, 2, 3, 4, 5]);
  });

  test('is unchanged when neighbours are partitioned together', () => {
    expect(
      getRingOrder(5, [
        [1, 5],
        [2, 3, 4],
      ]),
    ).toEqual([1, 2, 3, 4, 5]);
    expect(getRingOrder(5, [[1, 2], [3], [4, 5]])).toEqual([1, 2, 3, 4, 5]);
  });

  test('makes a scattered side contiguous, moving few servers', () => {
    const seats = getRingOrder(5, [
      [1, 3],
      [2, 4, 5],
    ]);
    expect([...seats].sort()).toEqual([1, 2, 3, 4, 5]);
    expect(
      findSideBoundaries(seats, [
        [1, 3],
        [2, 4, 5],
      ]),
    ).toHaveLength(2);
    expect(seats.filter((server, i) => server === i + 1).length).toBeGreaterThanOrEqual(3);
  });

  test('is unchanged when every server is isolated', () => {
    expect(getRingOrder(4, [[1], [2], [3], [4]])).toEqual([1, 2, 3, 4]);
  });
});
