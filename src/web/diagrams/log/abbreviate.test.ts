import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { abbreviate, within } from './abbreviate.ts';

test.each([
  [['alice_smith'], 'end', ['…smith']],
  [['rotterdam', 'amsterdam'], 'start', ['rotter…', 'amst…']],
  [['customer_1_address', 'customer_2_address'], 'end', ['…_1_…', '…_2_…']],
  [['x'.repeat(19), 'x'.repeat(20)], 'end', ['…xx#1', '…xx#2']],
])('%j, kept at the %s, are shortened to %j', (texts, keeps, shortened) => {
  expect(texts.map((text) => abbreviate(text, texts, within(3.9), keeps))).toEqual(shortened);
});

test('a shared ending gives way to the difference', () => {
  const texts = ['rotterdam', 'amsterdam'];
  expect(texts.map((text) => abbreviate(text, texts, within(3.1), 'end'))).toEqual(['ro…m', 'a…m']);
});

test('different texts never look alike, even in spaces of different widths', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'ab…#1'), minLength: 1, maxLength: 20 });
  const placed = fc.tuple(text, fc.double({ min: 2.5, max: 9, noNaN: true }));
  const unique = fc.uniqueArray(placed, { selector: ([one]) => one, maxLength: 6 });
  await fc.assert(
    fc.property(unique, (all) => {
      const texts = all.map(([one]) => one);
      const shown = all.map(([one, width]) => abbreviate(one, texts, within(width), 'end'));
      expect(new Set(shown).size, shown.join(' ')).toBe(texts.length);
    }),
  );
});

test('a difference is found in the middle of a megabyte', () => {
  const half = 'x'.repeat(500_000);
  const texts = [`${half}1${half}`, `${half}2${half}`];
  expect(abbreviate(texts[0], texts, within(5), 'start')).toMatch(/^…x+1x+…$/);
});
