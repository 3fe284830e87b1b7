import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  expectSingleTrace,
  importTraceText,
} from '#testing/coursework/lab-checker/logLines.testkit';
import { findDirectCauses, getCausalHistory } from './causes.ts';

const wrong = new URL('../../../../public/foreign/wrong.jsonl', import.meta.url);
const trace = expectSingleTrace(importTraceText(readFileSync(wrong, 'utf8')));
const placeOf = (line: number) => trace.steps.findIndex((step) => step.line === line);
const linesOf = (places: Iterable<number>) => [...places].map((place) => trace.steps[place]?.line);

test.each([
  ['what is received rests on its sending', 49, [45]],
  ['a vote on the request for it', 50, [49]],
  ['a request for votes on the promises of a majority', 45, [28, 42]],
  ['a decision on the votes', 60, [44, 59]],
  ['a first question on nothing', 2, []],
])('%s', (_what, line, causes) => {
  expect(linesOf(findDirectCauses(trace, placeOf(line)))).toEqual(causes);
});

test('a line’s causes go back to the first request', () => {
  const lines = linesOf(getCausalHistory(trace, placeOf(50)));
  expect(lines).toEqual(expect.arrayContaining([50, 49, 45, 42]));
  expect(lines.every((line) => line !== undefined && line <= 50)).toBe(true);
});
