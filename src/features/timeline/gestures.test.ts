import { expect, test } from 'vitest';
import { getWheelZoom } from './gestures';

const PIXELS = 0;
const LINES = 1;

test.each([
  ['a notch of a wheel', -100, PIXELS, 0.5],
  ['a notch back', 120, PIXELS, -0.5],
  ['a notch that is told in lines', -3, LINES, 0.5],
  ['a little of a pinch', -2, PIXELS, 0.04],
])('%s zooms by a steady amount', (_, deltaY, deltaMode, power) => {
  expect(getWheelZoom({ deltaY, deltaMode })).toBeCloseTo(power);
});
