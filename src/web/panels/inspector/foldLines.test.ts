import { expect, test } from 'vitest';
import { foldLines } from './foldLines';

const LINES = [0, 1, 1, 2, 1, 1, 0, 1].map((indent, index) => {
  const text = 'abcdefgh'[index];
  return { text, indent, index, hasRun: text === 'd', topic: text === 'e' && 'detail' };
});
const fold = (room, getHeight) =>
  foldLines(LINES, room, getHeight)
    .map(({ text, isFolded }) => (isFolded ? `${text}…` : text))
    .join('');

test.each([
  [8, 'abcdefg…'],
  [6, 'abcdef'],
  [5, 'abcdf'],
  [4, 'abcd'],
  [1, 'acd'],
])('with room for %d lines, a handler folds only what does not fit', (room, expected) => {
  expect(fold(room, () => 1)).toBe(expected);
});

test('a line that wraps takes the room of another', () => {
  expect(fold(5, ({ hasRun }) => (hasRun ? 2 : 1))).toBe('abcd');
});
