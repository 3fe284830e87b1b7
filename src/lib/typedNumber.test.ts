import { expect, test } from 'vitest';
import {
  describeAmbiguity,
  parseDecimalNumber,
  parseWholeNumber,
  toAsciiDigits,
} from './typedNumber.ts';

test('reads the digits of every numbering system that the platform writes', () => {
  const written = Intl.supportedValuesOf('numberingSystem')
    .map((numberingSystem) => new Intl.NumberFormat('en', { numberingSystem, useGrouping: false }))
    .map((format) => format.format(9876543210))
    .filter((text) => /^\p{Nd}+$/u.test(text));
  expect(written.length).toBeGreaterThan(50);
  for (const text of written) expect(parseWholeNumber(text), text).toBe(9876543210);
});

test.each(['2.5', '2,5', ' 2.5 ', '٢٫٥', '۲٫۵', '２．５', '２，５', '२.५'])(
  'reads the fraction %s',
  (text) => expect(parseDecimalNumber(text)).toBe(2.5),
);

test.each(['', ' ', 'two', '2²', '1,2,3', '八', '0x10', '-1', 'Infinity', '1 2'])(
  'finds no number in %j',
  (text) => {
    expect([parseWholeNumber(text), parseDecimalNumber(text)]).toEqual([Number.NaN, Number.NaN]);
  },
);

test('reads a whole number as each country groups it', () => {
  for (const locale of ['en', 'de', 'de-CH', 'fr', 'ru', 'pt-BR', 'ar-EG', 'fa'])
    for (const number of [0, 7, 999, 1000, 10_000, 120_500, 1_000_000]) {
      const text = number.toLocaleString(locale);
      expect(parseWholeNumber(text), text).toBe(number);
    }
  expect(parseWholeNumber('1e6')).toBe(1_000_000);
  expect(parseWholeNumber('2.0')).toBe(2);
});

test.each(['2.5', '2,5', '10,00', '10.00', '10.0000', '0.000', '1,000.000', '1000.000'])(
  'finds no whole number in %s',
  (text) => {
    expect(parseWholeNumber(text)).toBeNaN();
  },
);

test.each([
  ['0,125', 0.125],
  ['0.125', 0.125],
  ['1.1250', 1.125],
  ['1234.567', 1234.567],
  ['1,5000', 1.5],
  ['1 500', 1500],
  ['1 500,25', 1500.25],
  ['.5', 0.5],
])('reads %s as %f where fractions are allowed', (text, number) => {
  expect(parseDecimalNumber(text)).toBe(number);
  expect(describeAmbiguity(text)).toBeNull();
});

test.each([
  ['1,500', '“1,500” is ambiguous. Type 1500 or 1.5.'],
  ['10,000', '“10,000” is ambiguous. Type 10000 or 10.'],
  ['10.000', '“10.000” is ambiguous. Type 10000 or 10.'],
  ['1.125', '“1.125” is ambiguous. Type 1125 or 1.1250.'],
  ['1.000.000', 'Type “1.000.000” without separators between thousands.'],
  ['1 000,500', '“1000,500” is ambiguous. Type 1000500 or 1000.5.'],
  ['1,000.5', 'Type “1,000.5” without separators between thousands.'],
])('refuses %s where fractions are allowed', (text, reason) => {
  expect(parseDecimalNumber(text)).toBeNaN();
  expect(describeAmbiguity(text)).toBe(reason);
});

test('keeps the letters around digits', () => {
  expect(toAsciiDigits('١٢ ms, مرحبا')).toBe('12 ms, مرحبا');
});
