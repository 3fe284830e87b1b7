import { expect, test } from 'vitest';
import { memoize } from './memoize.ts';

test('returns the function’s results and calls it once per repeated argument', () => {
  const asked: string[] = [];
  const firstLetter = memoize((text) => {
    asked.push(text);
    return text[0] ?? null;
  }, 2);
  expect(['ab', '', 'ab', '', 'ab'].map(firstLetter)).toEqual(['a', null, 'a', null, 'a']);
  expect(asked).toEqual(['ab', '']);
});

test('evicts only the oldest entry when full', () => {
  const asked: string[] = [];
  const remembered = memoize((text) => asked.push(text), 2);
  for (const text of ['a', 'b', 'c', 'b', 'c', 'a']) remembered(text);
  expect(asked).toEqual(['a', 'b', 'c', 'a']);
});
