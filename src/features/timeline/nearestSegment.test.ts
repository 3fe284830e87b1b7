import { expect, test } from 'vitest';
import { findNearestSegmentId } from './nearestSegment';

const lines = [
  { id: 1, from: { x: 0, y: 0 }, to: { x: 100, y: 100 } },
  { id: 2, from: { x: 0, y: 100 }, to: { x: 100, y: 0 } },
  { id: 3, from: { x: 200, y: 50 }, to: { x: 200, y: 50 } },
];

test('finds the nearest segment, and none beyond the maximum distance', () => {
  expect(findNearestSegmentId(lines, { x: 20, y: 22 }, 6)).toBe(1);
  expect(findNearestSegmentId(lines, { x: 20, y: 77 }, 6)).toBe(2);
  expect(findNearestSegmentId(lines, { x: 50, y: 20 }, 6)).toBeNull();
});

test('a segment does not extend past its ends, and may be a point', () => {
  expect(findNearestSegmentId(lines, { x: 110, y: 110 }, 6)).toBeNull();
  expect(findNearestSegmentId(lines, { x: 203, y: 50 }, 6)).toBe(3);
});

test('where two segments cross, the later one wins', () => {
  expect(findNearestSegmentId(lines, { x: 50, y: 50 }, 6)).toBe(2);
});
