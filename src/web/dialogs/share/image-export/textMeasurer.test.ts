import { describe, expect, test } from 'vitest';
import { wrapText } from './textMeasurer.ts';

const lines = (text: string, width: number, max: number) =>
  wrapText(text, width, max, (part) => part.length);

describe('wrapping', () => {
  test('breaks between words', () => {
    expect(lines('one two three', 7, 3)).toEqual(['one two', 'three']);
    expect(lines('one', 7, 3)).toEqual(['one']);
    expect(lines('  ', 7, 3)).toEqual([]);
  });

  test('ends overflowing text with an ellipsis', () => {
    expect(lines('one two three four', 5, 2)).toEqual(['one', 'two…']);
    expect(lines('unbreakable', 5, 2)).toEqual(['unbr…']);
    expect(lines('x'.repeat(100_000), 50, 2)).toEqual([`${'x'.repeat(49)}…`]);
  });
});
