import { describe, expect, test } from 'vitest';
import { createTestLayout } from './clusterLayout.testkit';
import { getPartitionWallPaths } from './walls';

describe('the partition wall', () => {
  test('is absent without a partition', () => {
    expect(getPartitionWallPaths(createTestLayout())).toEqual([]);
  });

  test('is one line between two sides', () => {
    expect(getPartitionWallPaths(createTestLayout({ sides: [[1], [2, 3, 4, 5]] }))).toHaveLength(1);
    expect(getPartitionWallPaths(createTestLayout({ count: 2, sides: [[1], [2]] }))).toHaveLength(
      1,
    );
  });

  test('is a star between more than two', () => {
    expect(getPartitionWallPaths(createTestLayout({ sides: [[1, 2], [3], [4, 5]] }))).toHaveLength(
      3,
    );
  });
});
