import { memoize } from '#lib/memoize';

function getCharacterWidth(character: string): number {
  if (" \u00a0iljI.,:;'|!".includes(character)) return 0.275;
  if ('ftr(){}1-'.includes(character)) return 0.42;
  if ('mwMW'.includes(character)) return 0.9;
  if (character >= 'a' && character <= 'z') return 0.585;
  return character > '\u2100' ? 1 : 0.645;
}

const MAX_CACHED_WIDTHS = 1000;

/**
 * The width in em of a text in semibold Inter. It is estimated, so that a diagram's layout is a pure
 * function of its model and forces no layout in the browser.
 */
export const getTextWidth = memoize((text) => {
  let width = 0;
  for (const character of text) width += getCharacterWidth(character);
  return width;
}, MAX_CACHED_WIDTHS);

/** The width in em of a text in the monospace font. */
export const getMonospaceWidth = (text: string): number => text.length * 0.61;

/**
 * Counts the lines that items of these widths take when they wrap at the width `available`, with
 * `gap` between neighbours.
 */
export function countLines(widths: readonly number[], available: number, gap: number): number {
  let [lines, used] = [1, 0];
  for (const width of widths) {
    if (used > 0 && used + width > available) [lines, used] = [lines + 1, 0];
    used += width + gap;
  }
  return lines;
}
