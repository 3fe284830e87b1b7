import { scaleLinear } from 'd3-scale';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createLinearScale } from './linearScale';

test('a linear scale equals d3’s clamped one, also with repeated or descending stops', () => {
  const position = fc.integer({ min: -12, max: 12 }).map((thirds) => thirds / 3);
  const stopLists = fc.array(fc.tuple(position, position), { minLength: 2 });
  fc.assert(
    fc.property(stopLists, fc.constantFrom(1, -1), position, (stops, direction, value) => {
      const domain = stops.map(([from]) => from).sort((a, b) => direction * (a - b));
      const range = stops.map(([, to]) => to);
      const expected = scaleLinear(domain, range).clamp(true)(value);
      expect(createLinearScale(domain, range)(value)).toBe(expected);
    }),
    { numRuns: 1000 },
  );
});

test('a linear scale with fewer than two stops is constant', () => {
  expect(createLinearScale([3], [7])(5)).toBe(7);
  expect(createLinearScale([], [])(5)).toBe(0);
});
