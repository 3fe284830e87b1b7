import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createTextTable, EMPTY_TEXT_ID } from './textTable.ts';

const word = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 4 });

test('equal texts have equal ids, however they were built', async () => {
  await fc.assert(
    fc.property(fc.array(word), fc.array(word), (left, right) => {
      const texts = createTextTable();
      const join = (parts: readonly string[]) =>
        parts.reduce((sum, part) => texts.concat(sum, texts.intern(part)), EMPTY_TEXT_ID);
      const [a, b] = [join(left), join(right)];
      expect(texts.read(a)).toBe(left.join(''));
      expect(texts.intern(left.join(''))).toBe(a);
      expect(a === b).toBe(left.join('') === right.join(''));
    }),
  );
});

test('hash collisions are resolved by comparing contents', () => {
  // Two texts of one length whose polynomial hashes agree modulo 2^32: the Thue-Morse sequence and its complement.
  let [a, b] = ['a', 'b'];
  while (a.length < 4096) [a, b] = [a + b, b + a];
  const texts = createTextTable();
  const [left, right] = [texts.intern(a), texts.intern(b)];
  expect(texts.hashOf(left)).toBe(texts.hashOf(right));
  expect(left).not.toBe(right);
  expect(texts.read(left)).toBe(a);
});

test('substrings are always recognized, and most other texts rejected', () => {
  const texts = createTextTable();
  const whole = texts.concat(texts.intern('abc'), texts.intern('abd'));
  const places = (part: string) =>
    [-1, 0, 1, 2, 3, 4, 5, 6, 7].filter((at) => texts.mayOccurAt(at, texts.intern(part), whole));
  expect(places('ab')).toEqual([0, 3]);
  expect(places('abcabd')).toEqual([0]);
  expect(places('d')).toEqual([5]);
  expect(places('')).toEqual([0, 1, 2, 3, 4, 5, 6]);
  expect(places('abcabda')).toEqual([]);
  expect(places('x')).toEqual([]);
});
