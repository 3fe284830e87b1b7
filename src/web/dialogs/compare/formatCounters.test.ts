import { expect, test } from 'vitest';
import { formatDuration, formatOneDecimal } from './formatCounters.ts';

test.each([
  [null, '–'],
  [0, '0.0'],
  [5.2, '5.2'],
  [9.96, '10.0'],
  [1012.54, '1\u00a0012.5'],
])('%s is formatted as %s', (number, text) => {
  expect(formatOneDecimal(number)).toBe(text);
});

test('a duration is formatted in milliseconds, or as a dash if missing', () => {
  expect(formatDuration(1_405_900)).toBe('1\u00a0405\u00a0ms');
  expect([formatDuration(null), formatDuration(undefined)]).toEqual(['–', '–']);
});
