import { expect, test } from 'vitest';
import { isolateNames, isRightToLeft } from './textDirection.ts';

test.each([
  ['השרת S1 שולח prepare אל S2, ואז מחכה לרוב.', true],
  ['S1 שולח אל S2, S3, S4', true],
  ['S1 يرسل prepare إلى S2', true],
  ['S1 proposes the value שלום.', false],
  ['S1', false],
])('%s is right to left: %s', (text, expected) => {
  expect(isRightToLeft(text)).toBe(expected);
});

test('a ballot is isolated as a whole', () => {
  expect(isolateNames('עם 1.S2.')).toBe('עם \u20661.S2\u2069.');
});
