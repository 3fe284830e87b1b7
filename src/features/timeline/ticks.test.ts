import { expect, test } from 'vitest';
import { formatFractionalMs, getAxisTicks } from './ticks';

test('ticks are round numbers, and none is before time 0', () => {
  const ticks = getAxisTicks(-100_000, 500_000, 1000, 80);
  expect(ticks.map(({ at }) => at)).toEqual([0, 100_000, 200_000, 300_000, 400_000, 500_000]);
  expect(ticks.map(({ label }) => label)).toEqual(['0', '100', '200', '300', '400', '500']);
});

test('zoomed in, ticks are fractions of a millisecond', () => {
  expect(getAxisTicks(1_000_000, 1_002_000, 5, 100).map(({ label }) => label)).toContain(
    '1\u202f000.5',
  );
});

test('thousands are separated', () => {
  expect([0, 999, 1240, 12_345_678, 0.25].map(formatFractionalMs)).toEqual([
    '0',
    '999',
    '1\u202f240',
    '12\u202f345\u202f678',
    '0.25',
  ]);
});
