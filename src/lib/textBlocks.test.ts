import { expect, test } from 'vitest';
import { parseTextBlocks } from './textBlocks.ts';

test.each(['\n', '\r\n'])('splits paragraphs and lists, with line ending %j', (eol) => {
  const lines = ['One', 'two', '', '**Three**', '- a', '  more', '* b', '3. c', '4) d', '', '-1'];
  expect(parseTextBlocks(lines.join(eol))).toEqual([
    { kind: 'paragraph', items: ['One', 'two'] },
    { kind: 'paragraph', items: ['**Three**'] },
    { kind: 'bullets', items: ['a more', 'b'] },
    { kind: 'numbers', items: ['c', 'd'], start: 3 },
    { kind: 'paragraph', items: ['-1'] },
  ]);
});
