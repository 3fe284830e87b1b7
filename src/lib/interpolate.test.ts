import { scaleLinear } from 'd3-scale';
import { expect, test } from 'vitest';
import { interpolatePoints } from './interpolate';

test('agrees with a clamped linear scale of d3, inside and outside its points', () => {
  const xs = [-1, 0, 2.5, 7];
  const ys = [0, 4, 3, 20];
  const scale = scaleLinear(xs, ys).clamp(true);
  const interpolate = interpolatePoints(xs, ys);
  for (const x of [-Infinity, -3, -1, -0.5, 0, 1, 2.5, 6.9, 7, 50])
    expect(interpolate(x)).toBeCloseTo(scale(x), 10);
});
