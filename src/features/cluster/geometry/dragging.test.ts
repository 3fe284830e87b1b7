import { describe, expect, test } from 'vitest';
import { createTestLayout } from './clusterLayout.testkit';
import { getDragThresholds, getDragZone, getPartitionAfterDrag } from './dragging';
import { addVectors, normalizeVector, scaleVector, subtractVectors } from './vectors';

describe('a dragged card', () => {
  const layout = createTestLayout();
  const along = (server: number, distance: number) => {
    const middle = layout.centers[server - 1] ?? layout.hub;
    return addVectors(
      layout.hub,
      scaleVector(normalizeVector(subtractVectors(middle, layout.hub)), distance),
    );
  };

  test('stays in the home zone until it passes a threshold', () => {
    for (const server of [1, 2, 3, 4, 5]) {
      const { outer, inner } = getDragThresholds(layout, server);
      expect(getDragZone(layout, server, layout.centers[server - 1] ?? layout.hub)).toBe('home');
      expect(getDragZone(layout, server, along(server, outer + 1))).toBe('outside');
      expect(getDragZone(layout, server, along(server, inner - 1))).toBe('inside');
    }
  });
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
