// Brackets, quotes and separators in pasted text.

import { toAsciiDigits } from '#lib/typedNumber';

const OPENING = /[([{<⟨〈‹«]/g;
const CLOSING = /[)\]}⟩〉›»]|(?<![-=])>|>(?=\s*(?:[,;)\]]|$))/gm;
const FULL_WIDTH_PUNCTUATION = /[（）：；＜＝＞［］｛｜｝]/g;

/**
 * Removes the formatting that word processors, PDFs, Markdown and LaTeX add to pasted text. It
 * keeps every tab and empty line.
 */
export const cleanText = (text: string): string =>
  toAsciiDigits(text)
    .normalize('NFC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\r\n?|[\v\f\p{Zl}\p{Zp}]/gu, '\n')
    .replace(/\p{Zs}/gu, ' ')
    .replace(FULL_WIDTH_PUNCTUATION, (char) => char.normalize('NFKC'))
    .replace(/[│┃]/g, '|')
    .replace(/^\s*```.*\n|\n```\s*$/g, '')
    .replace(/(\*\*|`|\$)(\S.*?)\1(?![\p{L}\p{N}])/gu, '$2')
    .replace(/\\(bot|perp|emptyset)\b/g, '⊥')
    .replace(/\\langle\b/g, '⟨')
    .replace(/\\rangle\b/g, '⟩')
    .replace(/_\{(\w+)\}/g, '_$1');

/** Replaces every kind of bracket with round ones. The result has the same length as `text`. */
const roundBrackets = (text: string): string => text.replace(OPENING, '(').replace(CLOSING, ')');

/**
 * Normalizes text for parsing: it unifies the kinds of bracket and dash, turns arrows into colons,
 * and removes quotes.
 */
export const simplify = (text: string): string =>
  roundBrackets(text)
    .replace(/[\p{Pd}−]/gu, '-')
    .replace(/[-=]>|[→↦⇒]/g, ':')
    .replace(/["“”„]/g, '')
    .replace(/(?<![\p{L}\p{N}'’])['‘]([^'’]*)['’]/gu, '$1')
    .replace(/ +/g, ' ')
    .trim();

/**
 * Replaces everything inside brackets or quotes with `x` characters. The result has the same length
 * as `text`.
 */
function maskNested(text: string): string {
  let depth = 0;
  return roundBrackets(text)
    .replace(/"[^"\n]*"/g, (quoted) => `"${'x'.repeat(quoted.length - 2)}"`)
    .replace(/./gs, (char) => {
      if (char === ')' && depth > 0) depth--;
      const shown = depth > 0 ? 'x' : char;
      if (char === '(') depth++;
      return shown;
    });
}

/** Splits the text at the separators that are outside brackets and quotes. Empty parts are kept. */
export function split(text: string, separator: RegExp): string[] {
  const parts: string[] = [];
  let start = 0;
  for (const { 0: found, index } of maskNested(text).matchAll(new RegExp(separator, 'gu'))) {
    parts.push(text.slice(start, index));
    start = index + found.length;
  }
  return [...parts, text.slice(start)];
}

/**
 * Returns the text inside the brackets that enclose all of `text`, or null if there are none. The
 * closing bracket is optional, because a shared link may lose it.
 */
export function unwrap(text: string): string | null {
  const inside = /^\((x*)\)?$/.exec(maskNested(text))?.[1];
  return inside === undefined ? null : text.slice(1, 1 + inside.length);
}

/** Removes the bars at both ends of a Markdown table row. */
export const stripBars = (line: string): string => line.replace(/^ *\|(.*)\| *$/, '$1');
