import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { sampleCases, scaleCount, scaleMinimum, spreadCases } from '#testing/lib/scale.testkit';

const listSamples = (cases) => range(10).map((number) => sampleCases(cases, number));

test('full depth leaves nothing out', () => {
  expect(sampleCases(range(500), null)).toEqual(range(500));
  expect(scaleCount(500, 1)).toBe(500);
  expect(scaleMinimum(500, 1)).toBe(500);
});

test('the ten samples together take every case, and each takes a tenth, but at least one', () => {
  for (const length of range(1, 130)) {
    const samples = listSamples(range(length));
    expect(new Set(samples.flat()).size).toBe(length);
    for (const sample of samples) {
      expect(sample.length).toBeGreaterThanOrEqual(Math.max(1, Math.floor(length / 10)));
      expect(sample.length).toBeLessThanOrEqual(Math.ceil(length / 10));
    }
  }
});

test('no sweep is scaled to nothing', () => {
  expect(scaleCount(2, 0.01)).toBe(1);
});

test.each([2, 3, 4, 6])('each tenth of a cross product has all %i values of a factor', (size) => {
  for (const sample of listSamples(range(240)))
    expect(new Set(sample.map((index) => index % size)).size).toBe(size);
});

test('a long list is thinned out evenly, and a short one stays whole', () => {
  expect(spreadCases(range(100), 5)).toEqual([0, 13, 34, 68, 89]);
  expect(spreadCases(range(3), 5)).toEqual([0, 1, 2]);
});
