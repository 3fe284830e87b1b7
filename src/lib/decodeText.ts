import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

export type DecodedText =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly reason: string };

/** The decoder for a file that begins with these bytes: UTF-8, unless a byte-order mark says UTF-16. */
export const createDecoder = (head: Uint8Array, options?: { fatal: boolean }): TextDecoder =>
  new TextDecoder(getBOMEncoding(head) ?? 'utf-8', options);

/**
 * Whether a text that was decoded as UTF-8 looks like UTF-16 without a byte-order mark. Such a text
 * has a zero character after every letter.
 */
export const isUnmarkedUtf16 = (text: string): boolean => /^\0?([^\0]\0){2}/.test(text);

export const UNMARKED_UTF16 = 'this is UTF-16 without a byte-order mark: save the file as UTF-8';

/**
 * Decodes UTF-8, or UTF-16 as saved by Windows. Other encodings are rejected, because a wrong guess
 * could make different values look equal.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  const lossy = createDecoder(bytes).decode(bytes);
  if (isUnmarkedUtf16(lossy)) return { ok: false, reason: UNMARKED_UTF16 };
  try {
    return { ok: true, text: normalizeText(createDecoder(bytes, { fatal: true }).decode(bytes)) };
  } catch {
    const line = lossy.slice(0, lossy.indexOf('\uFFFD')).split('\n').length;
    return { ok: false, reason: `neither UTF-8 nor UTF-16 (line ${line}): save the file as UTF-8` };
  }
}

/** Strips ANSI colours and converts CR-only line endings, which Mac spreadsheets still write. */
function normalizeText(text: string): string {
  const uncoloured = stripColours(text);
  return uncoloured.includes('\n') ? uncoloured : uncoloured.replaceAll('\r', '\n');
}

export const stripColours = (text: string): string =>
  text.includes('\x1b') ? text.replace(ANSI_COLOUR, '') : text;

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI colour codes start with ESC.
const ANSI_COLOUR = /\x1b\[[\d;]*[mK]/g;
