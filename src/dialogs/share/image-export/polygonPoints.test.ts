import { expect, test } from 'vitest';
import { getPolygonPoints } from './polygonPoints';

test('pixels, percentages and their sums are resolved within the box', () => {
  const clipPath = 'polygon(0px calc(50% - 0.5px), calc(100% - 6px) 0px, 100% calc(50% + 1px))';
  expect(getPolygonPoints(clipPath, { x: 100, y: 10, width: 20, height: 8 })).toBe(
    '100,13.5 114,10 120,15',
  );
});
