import { describe, expect, test } from 'vitest';
import { parseRichText } from './RichText';

const marked = (text: string) => parseRichText(text).map(({ mark, content }) => [mark, content]);

describe('rich text', () => {
  test('is plain except for bold, emphasis and code', () => {
    expect(marked('S1 **must not** set `n_p` *yet*, 2 * 3')).toEqual([
      ['', 'S1 '],
      ['**', 'must not'],
      ['', ' set '],
      ['`', 'n_p'],
      ['', ' '],
      ['*', 'yet'],
      ['', ', 2 * 3'],
    ]);
  });

  test.each(['', 'no marks', '2 * 3 * 4', '**open', '`', '****', '<b onclick="x">&amp;</b>'])(
    'keeps characters that are not markup: %j',
    (text) => {
      expect(marked(text)).toEqual(text === '' ? [] : [['', text]]);
    },
  );
});
