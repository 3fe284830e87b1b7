import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { sampleTests } from './browserSample.ts';
import { SAMPLE_COUNT } from './sample.ts';

const declare = (file, title, tags = []) => ({ titlePath: () => [file, title], tags });
const declareMany = (file, count, tags = []) =>
  range(count).map((index) => declare(file, `test ${index}`, tags));
const listSamples = (tests) => range(SAMPLE_COUNT).map((number) => sampleTests(tests, number));

test('the ten samples together take every test, and none is empty', () => {
  for (const count of range(1, 40)) {
    const tests = declareMany('a', count);
    const samples = listSamples(tests);
    expect(new Set(samples.flat())).toEqual(new Set(tests));
    expect(samples).not.toContainEqual([]);
  }
});

test('a sample is a tenth of all files together', () => {
  const tests = range(50).flatMap((file) => declareMany(`file ${file}`, 2));
  for (const sample of listSamples(tests)) expect(sample).toHaveLength(10);
});

test('tagged tests are in every sample', () => {
  const tagged = declareMany('a', 3, ['@ci']);
  for (const sample of listSamples([...declareMany('b', 20), ...tagged])) {
    expect(sample).toEqual(expect.arrayContaining(tagged));
    expect(sample).toHaveLength(5);
  }
});

test('a new test displaces at most one, whatever the order of the file', () => {
  const tests = declareMany('a', 59);
  const after = listSamples([declare('a', 'new'), ...tests.toReversed()]);
  for (const [number, before] of listSamples(tests).entries())
    expect(before.filter((one) => !after[number].includes(one)).length).toBeLessThanOrEqual(1);
});
