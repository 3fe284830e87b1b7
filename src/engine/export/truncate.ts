import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import { formatThousands } from '#protocols/shared/ruleText';

/**
 * The maximum length of a value in an export. Longer values are truncated, because they would be
 * repeated in every state of a file.
 */
const MAX_VALUE_LENGTH = 200;
const PREFIX_LENGTH = 60;
const MAX_LINE_LENGTH = 500;

/**
 * Truncates a long text and appends its length and a digest, so that different texts stay
 * different. A short text is returned unchanged.
 */
export function truncateWithDigest(text: string): string {
  if (text.length <= MAX_VALUE_LENGTH) return text;
  const print = digestToHex(updateDigest(EMPTY_DIGEST, text));
  return `${head(text, PREFIX_LENGTH)}… (${formatThousands(text.length)} characters, ${print})`;
}

/** Replaces line breaks and control characters with spaces, and limits the length. */
export function toSingleLine(text: string): string {
  const flat = wellFormed(head(text, MAX_LINE_LENGTH)).replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ');
  return text.length > MAX_LINE_LENGTH ? `${flat}…` : flat;
}

/** Replaces lone surrogates, which UTF-8 cannot encode, with U+FFFD. */
function wellFormed(text: string): string {
  return text.replace(/\p{Cs}/gu, '\uFFFD');
}

/**
 * Returns at most the first `length` UTF-16 code units of the text, without splitting a surrogate
 * pair.
 */
function head(text: string, length: number): string {
  return text.slice(0, length).replace(/[\uD800-\uDBFF]$/, '');
}
