// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { renderWithSession } from '../../testing/web/services/renderPage.testkit.tsx';
import { parseRichText, RichText } from './RichText.tsx';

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

  test.each(['**fig**', 'fig'].flatMap((word) => ['),', '.', '’s', ''].map((end) => [word, end])))(
    'keeps the chip of %s on one line with %j',
    async (word, end) => {
      const { page } = await renderWithSession(<RichText text={`(S1, ${word}${end} next`} />, {}, [
        { start: { peer: 'S1', seq: 0, value: 'fig' } },
      ]);
      expect(page.querySelector('.value-chip').parentElement.textContent).toBe(`fig${end}`);
      expect(page.textContent).toBe(`(S1, fig${end} next`);
    },
  );
});
