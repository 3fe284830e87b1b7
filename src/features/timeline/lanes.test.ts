import { expect, test } from 'vitest';
import { findLaneAt, laneY, layoutLanes } from './lanes';

const numbered = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

test('lanes share the height evenly, and nine still fit', () => {
  for (const servers of [1, 3, 5, 9]) {
    const lanes = layoutLanes(numbered(servers), 280, true, 1);
    expect(laneY(lanes, 1)).toBe(lanes.firstY);
    expect(laneY(lanes, servers)).toBeLessThan(lanes.bottom);
    if (servers > 1) expect(lanes.gap).toBeGreaterThanOrEqual(20);
  }
});

test('the chosen-values lane, if shown, is above the servers', () => {
  const shown = layoutLanes(numbered(5), 280, true, 1);
  expect(shown.chosenLaneY).toBeLessThan(shown.firstY);
  expect(layoutLanes(numbered(5), 280, false, 1).chosenLaneY).toBeNull();
});

test('a point belongs to the nearest lane within reach', () => {
  const lanes = layoutLanes(numbered(3), 280, true, 1);
  expect(findLaneAt(lanes, laneY(lanes, 2) + 5, 6)).toBe(2);
  expect(findLaneAt(lanes, laneY(lanes, 2) + lanes.gap / 2, 6)).toBeNull();
  expect(findLaneAt(lanes, 10_000, 6)).toBeNull();
});

test('clerks are below the servers', () => {
  const lanes = layoutLanes([1, 2, 3, 101], 280, true, 1);
  expect(laneY(lanes, 101)).toBe(laneY(lanes, 3) + lanes.gap);
  expect(findLaneAt(lanes, laneY(lanes, 101), 6)).toBe(101);
});
