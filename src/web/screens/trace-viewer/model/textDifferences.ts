import { greatest } from 'd3-array';

export interface TextPart {
  readonly text: string;
  readonly isDifferent: boolean;
}

const splitWords = (text: string): string[] => text.match(/[\p{L}\p{N}]+|./gsu) ?? [];

function countCommonStart(a: ArrayLike<string>, b: ArrayLike<string>): number {
  let count = 0;
  while (count < a.length && a[count] === b[count]) count++;
  return count;
}

/**
 * How many characters are kept when a long differing word is shortened. `CONTEXT_LENGTH` is how
 * many are kept at each end of the unchanged text around it.
 */
const WORD_LENGTH = 8;
const CONTEXT_LENGTH = 16;

/**
 * Splits a text into parts, and marks the words in which it differs from the most similar text in
 * `others`. Unless `isFull` is true, long stretches that do not help to distinguish the two are
 * shortened.
 */
export function markDifferences(
  text: string,
  others: readonly string[],
  isFull: boolean,
): TextPart[] {
  const nearest = greatest(others, (other) => countCommonStart(text, other));
  if (nearest === undefined)
    return [{ text: isFull ? text : cutMiddle(text, 2 * CONTEXT_LENGTH), isDifferent: false }];
  const [own, other] = [splitWords(text), splitWords(nearest)];
  const start = countCommonStart(own, other);
  const end = countCommonStart(own.slice(start).reverse(), other.slice(start).reverse());
  // Structs of one type have their fields in the same places.
  const isAligned = own.length === other.length;
  const parts: { text: string; isDifferent: boolean; other: string }[] = [];
  for (const [i, word] of own.entries()) {
    const isDifferent = i >= start && i < own.length - end && !(isAligned && word === other[i]);
    const last = parts.at(-1);
    if (last?.isDifferent === isDifferent) last.text += word;
    else parts.push({ text: word, isDifferent, other: other[i] ?? '' });
  }
  return parts.map(({ text, isDifferent, other }) => {
    if (isFull) return { text, isDifferent };
    const short = isDifferent
      ? cutAround(text, countCommonStart(text, other))
      : cutMiddle(text, CONTEXT_LENGTH);
    return { text: short, isDifferent };
  });
}

const cutMiddle = (text: string, kept: number): string =>
  text.length > 2 * kept + 1 ? `${text.slice(0, kept)}…${text.slice(-kept)}` : text;

function cutAround(text: string, at: number): string {
  if (text.length <= 2 * WORD_LENGTH) return text;
  const from = at < WORD_LENGTH ? 0 : at - WORD_LENGTH / 2;
  const to = from + WORD_LENGTH;
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}
