import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { sampleCases, scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';

test('full depth leaves nothing out', () => {
  expect(sampleCases(range(500), 1)).toEqual(range(500));
  expect(scaleCount(500, 1)).toBe(500);
  expect(scaleMinimum(500, 1)).toBe(500);
});

test('no sweep is scaled to nothing', () => {
  expect(sampleCases(['first', 'second'], 0.01)).toEqual(['first']);
  expect(scaleCount(2, 0.01)).toBe(1);
});

test.each([2, 3, 4, 6])('a sixth of a cross product has all %i values of a factor', (size) => {
  const sample = sampleCases(range(120), 1 / 6);
  expect(Math.abs(sample.length - 20)).toBeLessThanOrEqual(1);
  expect(new Set(sample.map((index) => index % size)).size).toBe(size);
});
