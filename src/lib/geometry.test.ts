import { expect, test } from 'vitest';
import { segmentCrossesBox } from './geometry.ts';

const BOX = { x: 2, y: 2, width: 4, height: 2 };

test.each([
  ['passes through', [0, 0, 8, 6], true],
  ['lies inside', [3, 3, 4, 3], true],
  ['is upright', [3, 0, 3, 9], true],
  ['ends before the box', [0, 3, 1, 3], false],
  ['passes a corner', [0, 3, 3, 0], false],
  ['runs along the top edge', [0, 2, 8, 2], false],
])('a segment that %s is judged alike in both directions', (_, [x1, y1, x2, y2], crosses) => {
  expect(segmentCrossesBox({ x1, y1, x2, y2 }, BOX)).toBe(crosses);
  expect(segmentCrossesBox({ x1: x2, y1: y2, x2: x1, y2: y1 }, BOX)).toBe(crosses);
});
