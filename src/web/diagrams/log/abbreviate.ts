/*
 * Shortens the keys and values in the log and the store, so that two different ones never look the
 * same. The texts that are on screen together with a text are called its rivals.
 */

import { sort } from 'd3-array';
import { shortenText, shortenTextAtStart } from '#lib/shortenText';
import { getTextWidth } from '../textWidth.ts';

const ELLIPSIS = '…';
/** How much wider an ellipsis is than `getTextWidth` estimates, in em. */
const ELLIPSIS_EXTRA = 0.3;
/** The greatest number of characters that an abbreviation keeps. */
const MAX_LENGTH = 30;
/** The length beyond which a text fits nowhere. Values from a file may be megabytes long. */
const MAX_WHOLE_LENGTH = 80;

/** Returns whether a text fits in the available space. */
type Fits = (text: string) => boolean;

/** The end of a text that an abbreviation keeps, unless that would hide a difference. */
type KeptEnd = 'start' | 'end';

/** Returns the test for a space of `width` em. */
export const within =
  (width: number): Fits =>
  (text) =>
    text.length <= MAX_WHOLE_LENGTH &&
    getTextWidth(text) + ELLIPSIS_EXTRA * (text.split(ELLIPSIS).length - 1) <= width;

/** Returns the longest result of `shorten` that fits, or undefined if none does. */
function findLongest(shorten: (length: number) => string, fits: Fits): string | undefined {
  for (let length = MAX_LENGTH; length > 0; length--) {
    const short = shorten(length);
    if (fits(short)) return short;
  }
  return undefined;
}

const keepEnd = (text: string, keeps: KeptEnd) => (length: number) =>
  keeps === 'start' ? shortenText(text, length) : shortenTextAtStart(text, length);

const keepBothEnds = (text: string) => (length: number) =>
  text.length <= length + 1
    ? text
    : shortenText(text, Math.ceil(length / 2)) +
      shortenTextAtStart(text, Math.floor(length / 2)).replace(ELLIPSIS, '');

/** Keeps the characters around the first one in which `text` differs from `rival`. */
function keepDifference(text: string, rival: string): (length: number) => string {
  let index = 0;
  while (index < text.length && text[index] === rival[index]) index++;
  const start = Math.max(0, index - MAX_WHOLE_LENGTH);
  const near = text.slice(start, index + MAX_WHOLE_LENGTH);
  return (length) =>
    shortenTextAtStart(shortenText(near, index - start + Math.ceil(length / 2)), length + 1);
}

/** Lists the ways to write a text in the available space, best first. */
export function listAbbreviations(
  text: string,
  rivals: readonly string[],
  fits: Fits,
  keeps: KeptEnd,
): readonly string[] {
  if (fits(text)) return [text];
  const ways = [
    keepEnd(text, keeps),
    keepBothEnds(text),
    keepEnd(text, keeps === 'start' ? 'end' : 'start'),
    ...rivals.filter((rival) => rival !== text).map((rival) => keepDifference(text, rival)),
  ];
  return [...new Set(ways.flatMap((shorten) => findLongest(shorten, fits) ?? []))];
}

/** Whether `short` could be an abbreviation of `text`. */
function couldMean(short: string, text: string): boolean {
  const [first = '', ...others] = short.split(ELLIPSIS);
  const last = others.pop();
  if (last === undefined) return short === text;
  if (!text.startsWith(first)) return false;
  let next = first.length;
  for (const part of others) {
    const index = text.indexOf(part, next);
    if (index < 0) return false;
    next = index + part.length;
  }
  return text.endsWith(last) && next + last.length <= text.length;
}

/** Whether `short` can stand only for `text`, and for none of its rivals. */
export const isUnambiguous = (short: string, text: string, rivals: readonly string[]): boolean =>
  short === text || rivals.every((rival) => rival === text || !couldMean(short, rival));

/**
 * Returns the text itself if it fits, and otherwise an abbreviation that cannot be taken for any of
 * its rivals. If there is none, as for twenty x's beside nineteen, the similar texts are numbered:
 * "…xx#1" and "…xx#2".
 */
export function abbreviate(
  text: string,
  rivals: readonly string[],
  fits: Fits,
  keeps: KeptEnd,
): string {
  const clear = listAbbreviations(text, rivals, fits, keeps).find((short) =>
    isUnambiguous(short, text, rivals),
  );
  if (clear !== undefined) return clear;
  const short = findLongest(keepEnd(text, keeps), (one) => fits(`${one}#0`)) ?? ELLIPSIS;
  const alike = sort(new Set([text, ...rivals.filter((rival) => couldMean(short, rival))]));
  return alike.length > 1 ? `${short}#${alike.indexOf(text) + 1}` : short;
}
