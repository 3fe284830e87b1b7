import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';

export const MAX_VALUE_LENGTH = 1_000;
const PREFIX_LENGTH = 12;

/** Replaces a long value with its prefix and a 64-bit hash. */
export function shortenValue(value: string): string {
  if (value.length <= MAX_VALUE_LENGTH) return value;
  const text = value.normalize();
  if (text.length <= MAX_VALUE_LENGTH) return text;
  // The result must be one word, and a single non-Latin character doubles a string's size in memory.
  const prefix = text.slice(0, PREFIX_LENGTH).replace(/[^\w-]/g, '_');
  return `${prefix}...#${digestToHex(updateDigest(EMPTY_DIGEST, text))}`;
}
