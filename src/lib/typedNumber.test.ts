import { expect, test } from 'vitest';
import { parseTypedNumber, toAsciiDigits } from './typedNumber';

test('reads the digits of every numbering system that the platform writes', () => {
  const written = Intl.supportedValuesOf('numberingSystem')
    .map((numberingSystem) => new Intl.NumberFormat('en', { numberingSystem, useGrouping: false }))
    .map((format) => format.format(9876543210))
    .filter((text) => /^\p{Nd}+$/u.test(text));
  expect(written.length).toBeGreaterThan(50);
  for (const text of written) expect(parseTypedNumber(text), text).toBe(9876543210);
});

test.each(['2.5', '2,5', ' 2.5 ', '٢٫٥', '۲٫۵', '２．５', '２，５', '२.५'])(
  'reads the fraction %s',
  (text) => expect(parseTypedNumber(text)).toBe(2.5),
);

test.each(['', ' ', 'two', '2²', '1,2,3', '八'])('finds no number in %j', (text) => {
  expect(parseTypedNumber(text)).toBeNaN();
});

test('keeps the letters around digits', () => {
  expect(toAsciiDigits('١٢ ms, مرحبا')).toBe('12 ms, مرحبا');
});
