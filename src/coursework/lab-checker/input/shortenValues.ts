import { canonicalJson } from '#lib/json';
import { JsonSyntaxError, parseJsonAt } from '#lib/parseJson';
import { MAX_VALUE_LENGTH, shortenValue } from '../lines/shortenValue.ts';
import { shortenUnbalancedValues } from './unbalancedValues.ts';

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
  return structuredClone(shortened + shortenPrinted(line.slice(at)));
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
  if (typeof json === 'string') return shortenValue(json);
  if (typeof json !== 'object' || key.toLowerCase() !== 'value') return json;
  const text = canonicalJson(json);
  return text.length > MAX_VALUE_LENGTH ? shortenValue(text) : json;
}

/** Matches a printed byte slice, or a word between the punctuation of a printed struct. */
const WORD = /\[[\d\s,]+\]|[^\s,:=()[\]{}"]+/g;

const shortenWords = (text: string): string => text.replace(WORD, shortenValue);

/**
 * Matches the value of a printed DSLabs command or result, even if the value consists of several
 * words.
 */
const WORDS = /(?<=\bvalue=)[^,=()[\]{}]+(?=\))/g;

function shortenPrinted(text: string): string {
  return shortenWords(shortenUnbalancedValues(text)).replace(WORDS, shortenValue);
}
