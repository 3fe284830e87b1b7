import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import { formatThousands } from '#protocols/shared/ruleText';

/** Longer values are truncated, since they would be repeated in every state of a file. */
const MAX_VALUE_LENGTH = 200;
const PREFIX_LENGTH = 60;
const MAX_LINE_LENGTH = 500;

/** Appends the length and a digest to a truncated text, so that different texts stay different. */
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

/** Never splits a surrogate pair. */
function head(text: string, length: number): string {
  return text.slice(0, length).replace(/[\uD800-\uDBFF]$/, '');
}
