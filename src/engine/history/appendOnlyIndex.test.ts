import { expect, test, vi } from 'vitest';
import { createAppendOnlyIndex } from './appendOnlyIndex';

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
