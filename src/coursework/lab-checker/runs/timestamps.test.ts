import { expect, test } from 'vitest';
import { guessTimeUnit, toMicros } from './timestamps.ts';

const PER_SECOND = [
  ['s', 1],
  ['ms', 1e3],
  ['us', 1e6],
  ['ns', 1e9],
] as const;

test.each(PER_SECOND)('Unix time in %s is recognized and converted', (unit, perSecond) => {
  for (const year of [2002, 2026, 2200]) {
    const seconds = Date.UTC(year, 0, 1) / 1_000;
    expect(guessTimeUnit(seconds * perSecond), `in ${year}`).toBe(unit);
  }
  expect(toMicros(2 * perSecond, unit)).toBe(2_000_000);
});

test.each([0, 1_500, 86_400_000])('%d is too small for Unix time, and counts as ms', (time) => {
  expect(guessTimeUnit(time)).toBe('ms');
});
