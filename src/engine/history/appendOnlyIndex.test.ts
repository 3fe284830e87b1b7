import { expect, test, vi } from 'vitest';
import { createAppendOnlyIndex, noteCopy } from './appendOnlyIndex.ts';

test('an index follows a growing list and examines each item once', () => {
  const keyOf = vi.fn((word: string) => word[0] ?? null);
  const index = createAppendOnlyIndex(keyOf);
  const words = ['ant', '', 'bee'];
  expect(index(words).get('a')).toEqual([0]);
  words.push('ape');
  expect(Object.fromEntries(index(words))).toEqual({ a: [0, 3], b: [2] });
  expect(keyOf).toHaveBeenCalledTimes(4);
  expect(Object.fromEntries(index(words.slice(2))), 'another list').toEqual({ a: [1], b: [0] });
});

test('the index of a copy examines only its own items, and leaves the original alone', () => {
  const keyOf = vi.fn((word: string) => word[0] ?? null);
  const index = createAppendOnlyIndex(keyOf);
  const words = ['ant', 'bee', 'ape', 'cat'];
  index(words);
  const copy = words.slice(0, 2);
  noteCopy(copy, words);
  copy.push('bat');
  keyOf.mockClear();
  expect(Object.fromEntries(index(copy))).toEqual({ a: [0], b: [1, 2] });
  expect(keyOf).toHaveBeenCalledTimes(1);
  expect(Object.fromEntries(index(words))).toEqual({ a: [0, 2], b: [1], c: [3] });
});
