import { describe, expect, test } from 'vitest';
import { getDragZone, getPartitionAfterDrag } from './dragPartition';

test('a dragged card leaves its zone only by moving away from or towards the centre', () => {
  const home = { x: 100, y: 0 };
  expect(getDragZone(home, { x: 20, y: 200 })).toBe('home');
  expect(getDragZone(home, { x: 40, y: 0 })).toBe('outside');
  expect(getDragZone(home, { x: -40, y: 0 })).toBe('inside');
});

test('a card in the centre is cut off by a drag in any direction, and reconnected by the next', () => {
  expect(getDragZone({ x: 0, y: 8 }, { x: 10, y: 0 })).toBe('home');
  expect(getDragZone({ x: 0, y: 8 }, { x: 0, y: -40 })).toBe('away');
  expect(getPartitionAfterDrag(3, null, 2, 'away')).toEqual([[1, 3], [2]]);
  expect(getPartitionAfterDrag(3, [[1, 3], [2]], 2, 'away')).toEqual([[1, 2, 3]]);
});

describe('releasing a card', () => {
  test('outside an unpartitioned ring isolates the server', () => {
    expect(getPartitionAfterDrag(3, null, 2, 'outside')).toEqual([[1, 3], [2]]);
  });

  test('outside joins a server that is already isolated', () => {
    expect(getPartitionAfterDrag(5, [[2, 3, 4, 5], [1]], 2, 'outside')).toEqual([
      [3, 4, 5],
      [1, 2],
    ]);
  });

  test('outside creates a new side if there are already three', () => {
    expect(getPartitionAfterDrag(4, [[1, 2], [3], [4]], 2, 'outside')).toEqual([
      [1],
      [3],
      [4],
      [2],
    ]);
  });

  test('inside joins the largest side, and the last one heals the partition', () => {
    expect(getPartitionAfterDrag(3, [[1, 3], [2]], 2, 'inside')).toEqual([[1, 2, 3]]);
    expect(
      getPartitionAfterDrag(
        5,
        [
          [3, 4, 5],
          [1, 2],
        ],
        1,
        'inside',
      ),
    ).toEqual([[1, 3, 4, 5], [2]]);
  });

  test('changes nothing at home, inside without a partition, or if it is already isolated', () => {
    expect(getPartitionAfterDrag(3, null, 2, 'home')).toBeNull();
    expect(getPartitionAfterDrag(3, null, 2, 'inside')).toBeNull();
    expect(getPartitionAfterDrag(3, [[1, 3], [2]], 2, 'outside')).toBeNull();
    expect(getPartitionAfterDrag(1, null, 1, 'outside')).toBeNull();
  });
});
