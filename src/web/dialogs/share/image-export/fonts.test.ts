import { expect, test } from 'vitest';
import { parseUnicodeRanges } from './fonts.ts';

test('parses a font’s unicode ranges', () => {
  expect(parseUnicodeRanges('U+0-FF, U+131, u+4??, U+2000-206F')).toEqual([
    [0, 0xff],
    [0x131, 0x131],
    [0x400, 0x4ff],
    [0x2000, 0x206f],
  ]);
  expect(parseUnicodeRanges('')).toEqual([]);
});
