import { expect, test } from 'vitest';
import { getPseudocode } from '#protocols/registry/pseudocode';
import { foldHandlersThatRan, foldLines } from './foldLines.ts';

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

test.each(['basic', 'multi', 'pmmc'])(
  'however the code of %s is folded, an else follows its if',
  (protocol) => {
    const orphans = [];
    for (const code of getPseudocode(protocol))
      for (const ran of code.lines.keys())
        for (const room of [1, 4, 5, 7]) {
          const lines = code.lines.map((line, index) => ({
            ...line,
            index,
            hasRun: index === ran,
          }));
          const shown = foldLines(lines, room, () => 1);
          for (const [i, { text, indent }] of shown.entries()) {
            const above = shown.slice(0, i).findLast((one) => one.indent <= indent);
            if (text.startsWith('else') && !/^(else )?if /.test(above.text)) orphans.push(text);
          }
        }
    expect(orphans).toEqual([]);
  },
);

test('the body of a condition that ran and failed shows whole or not at all', () => {
  const texts = ['to act:', 'if so:', 'this', 'and this', 'else: that'];
  const lines = [0, 1, 2, 2, 1].map((indent, index) => ({
    text: texts[index],
    indent,
    index,
    hasRun: indent < 2,
  }));
  const show = (room) => foldLines(lines, room, () => 1).map(({ text }) => text);
  expect(show(4)).toEqual(['to act:', 'if so:', 'else: that']);
  expect(show(5)).toEqual(texts);
});

test('a branch that did not run shows whole or not at all', () => {
  const texts = ['to act:', 'if so:', 'this', 'else: that', 'end'];
  const lines = [0, 1, 2, 1, 1].map((indent, index) => ({
    text: texts[index],
    indent,
    index,
    hasRun: index === 4,
  }));
  const show = (room) => foldLines(lines, room, () => 1).map(({ text }) => text);
  expect(show(4)).toEqual(['to act:', 'end']);
  expect(show(5)).toEqual(texts);
});

test.each([
  [9, 'Aaa Bbbb Cc'],
  [8, 'Aaa Bbbb C…'],
  [7, 'A… Bbbb C…'],
  [1, 'A… Bbbb C…'],
])('with room for %d of nine lines that ran, the shorter handlers fold', (room, expected) => {
  const lines = [...'AaaBbbbCc'].map((text, index) => ({
    text,
    index,
    indent: /[a-z]/.test(text) ? 1 : 0,
    hasRun: true,
  }));
  const shown = foldHandlersThatRan(lines, room, () => 1);
  const texts = shown.map(({ text, isFolded }) => (isFolded ? `${text}…` : text));
  expect(texts.join('')).toBe(expected.replaceAll(' ', ''));
  expect(shown.every(({ hasRun }) => hasRun)).toBe(true);
});
