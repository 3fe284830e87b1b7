import { expect, test } from 'vitest';
import { citeLines } from '#coursework/lab-checker/properties/sentenceParts';
import { findCitations } from './citations.ts';

const toFiles = (...names) => names.map((name, i) => ({ name, before: 10 * i }));

test.each([
  ['one line', 'line', [], [12]],
  ['several lines', 'line', [], [3, 12, 140]],
  ['states', 'state', [], [3, 12]],
  ['files whose names begin alike', 'line', toFiles('a (1).log', 'a (1).log.2'), [3, 13]],
  ['the second of two files with one name', 'line', toFiles('a.log', 'a.log'), [12]],
])('a citation of %s is read back', (_, unit, files, lines) => {
  const trace = { unit, files, steps: lines.map((line) => ({ line })) };
  const text = `Ballot 5 misses deadline 4 ${citeLines(trace, ...lines)}, 2 times.`;
  expect(findCitations(trace, text).map(({ line }) => line)).toEqual(lines);
});
