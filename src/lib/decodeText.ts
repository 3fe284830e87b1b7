export type DecodedText =
  { readonly ok: true; readonly text: string } | { readonly ok: false; readonly reason: string };

/**
 * Decodes UTF-8, or UTF-16 as saved by Windows. Other encodings are rejected, because a wrong guess
 * could make different values look equal.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = detectEncoding(bytes);
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return { ok: true, text: normalizeText(text) };
  } catch {
    const where = encoding === 'utf-8' ? ` (line ${firstBadLine(bytes)})` : '';
    return { ok: false, reason: `neither UTF-8 nor UTF-16${where}: save the file as UTF-8` };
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

/**
 * Uses the byte-order mark if present. Otherwise relies on mostly-ASCII UTF-16 having a zero in
 * every other byte.
 */
export function detectEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (first !== 0 && second === 0 && bytes[3] === 0) return 'utf-16le';
  if (first === 0 && second !== 0 && bytes[2] === 0) return 'utf-16be';
  return 'utf-8';
}

function firstBadLine(bytes: Uint8Array): number {
  let [line, start] = [1, 0];
  for (;;) {
    const end = bytes.indexOf(0x0a, start);
    try {
      new TextDecoder('utf-8', { fatal: true }).decode(
        bytes.subarray(start, end < 0 ? bytes.length : end),
      );
    } catch {
      return line;
    }
    if (end < 0) return line;
    [line, start] = [line + 1, end + 1];
  }
}
