import { digestToHex, EMPTY_DIGEST, updateDigest } from '../../lib/digest';
import { canonicalJson } from '../../lib/json';
import { JsonSyntaxError, parseJsonAt } from '../../lib/parseJson';

const MAX_VALUE_LENGTH = 1_000;
const PREFIX_LENGTH = 12;

/**
 * Replaces each long value on a log line with its prefix and a 64-bit hash. The result depends only
 * on the value, not on its JSON escapes or key order, so equal values stay equal.
 */
export function shortenLongValues(line: string): string {
  if (line.length <= MAX_VALUE_LENGTH) return line;
  let [shortened, at] = ['', 0];
  for (const { index } of line.matchAll(/\{\s*"/g)) {
    if (index < at) continue;
    const parsed = tryParseJsonAt(line, index);
    if (!parsed) break;
    shortened += shortenWords(line.slice(at, index)) + JSON.stringify(parsed.value, shortenJson);
    at = parsed.end;
  }
  // Copies the result, because a substring would keep the whole line in memory.
  return structuredClone(shortened + shortenWords(line.slice(at)));
}

function tryParseJsonAt(line: string, at: number): ReturnType<typeof parseJsonAt> | null {
  try {
    return parseJsonAt(line, at);
  } catch (error) {
    if (error instanceof JsonSyntaxError) return null;
    throw error;
  }
}

function shortenJson(key: string, json: unknown): unknown {
  if (typeof json === 'string') return shorten(json);
  if (typeof json !== 'object' || key.toLowerCase() !== 'value') return json;
  const text = canonicalJson(json);
  return text.length > MAX_VALUE_LENGTH ? shorten(text) : json;
}

/** A printed byte slice, or a word between the punctuation of a printed struct. */
const WORD = /\[[\d\s,]+\]|[^\s,:=()[\]{}"]+/g;

const shortenWords = (text: string): string => text.replace(WORD, shorten);

function shorten(value: string): string {
  if (value.length <= MAX_VALUE_LENGTH) return value;
  const text = value.normalize();
  if (text.length <= MAX_VALUE_LENGTH) return text;
  // The result must be one word, and a single non-Latin character doubles a string's size in memory.
  const prefix = text.slice(0, PREFIX_LENGTH).replace(/[^\w-]/g, '_');
  return `${prefix}...#${digestToHex(updateDigest(EMPTY_DIGEST, text))}`;
}
