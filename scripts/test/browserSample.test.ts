import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { sampleTests } from './browserSample.mjs';

const declare = (file, line, title, tags = []) => ({
  location: { file, line },
  titlePath: () => [file, title],
  tags,
});
const declareMany = (file, count, tags = []) =>
  range(count).map((line) => declare(file, line, `test ${line}`, tags));

test('every file gives its share, and at least one test', () => {
  const tests = [...declareMany('a', 1), ...declareMany('b', 13)];
  const files = sampleTests(tests, 1 / 6).map(({ location }) => location.file);
  expect(files).toEqual(['a', 'b', 'b', 'b']);
  expect(new Set(sampleTests(tests, 1))).toEqual(new Set(tests));
});

test('tagged tests always run, and count towards the share', () => {
  const tagged = declareMany('a', 3, ['@ci']);
  expect(sampleTests([...declareMany('a', 9), ...tagged], 1 / 6)).toEqual(tagged);
});

test('a loop does not crowd out the other tests of its file', () => {
  const loop = range(60).map((index) => declare('a', 99, `case ${index}`));
  const lines = sampleTests([...loop, ...declareMany('a', 2)], 1 / 6).map(
    ({ location }) => location.line,
  );
  expect(lines.sort()).toEqual([0, 1, 99, 99]);
  expect(sampleTests(loop, 1)).toEqual(loop);
});

test('a tagged case takes the place of another case of its loop', () => {
  const loop = range(60).map((index) =>
    declare('a', 99, `case ${index}`, index === 7 ? ['@ci'] : []),
  );
  expect(sampleTests(loop, 1 / 6)).toHaveLength(2);
  expect(sampleTests(loop, 1 / 6)).toContain(loop[7]);
});

test('a new test displaces at most one, whatever the order of the file', () => {
  const tests = declareMany('a', 59);
  const after = sampleTests([declare('a', 99, 'new'), ...tests.toReversed()], 1 / 6);
  const displaced = sampleTests(tests, 1 / 6).filter((one) => !after.includes(one));
  expect(displaced.length).toBeLessThanOrEqual(1);
});
