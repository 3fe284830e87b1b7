// The parts of a pasted table: its title, its rules, and the cells of each line.

import { isRole } from './names.ts';
import { split } from './text.ts';

export type Row = readonly string[];

/** Matches a table's border line, such as `+---+---+` or `├───┼───┤`. */
export const BORDER = /^ *(?:\+[-=+]+\+|[\u2500-\u257f]{5,}) *$/;
/**
 * Matches the line of dashes under a table's heading. Elsewhere, dashes mean acceptors without a
 * vote.
 */
export const UNDERLINE = /^ *(?:\|(?: *:?-+:? *\|)+|:?-{3,}:?(?:[ |+]+:?-{3,}:?)+|[-=]{5,}) *$/;
/** Matches a line that can only be a title, such as `# Votes`, `Table 2` or `The votes are:`. */
export const TITLE =
  /^(?:#+ [^()]*|(?:table|figure) \d+\b[^()]*|[^():]* [^():]*[\p{L})][:?]|(?:votes|acceptors|states?|table):)$/iu;
export const MAX_TITLE_LINES = 4;

/** The separators between cells, from the strongest to the weakest. */
const SEPARATORS = [/\t/, /\|/, /;/, /,/];

/** Returns the strongest separator that splits the line into at least `count` cells. */
export const findSeparator = (line: string, count = 2): RegExp | undefined =>
  SEPARATORS.find((separator) => split(line, separator).length >= count);

export const splitCellsAt = (line: string, separator: RegExp): Row =>
  split(line, separator).map((cell) => cell.trim());

/**
 * Joins the two words of each name such as `Acceptor 1`, in a line that was split at its spaces. In
 * a heading such as `Acceptor 1 2 3`, the one word applies to all the numbers and is left alone.
 * @param isKind whether a word begins such a name
 */
export function joinNames(words: Row, isHeader: boolean, isKind = isRole): Row {
  if (isHeader && words.filter(isKind).length < 2) return words;
  return words.flatMap((word, i) => {
    if (isKind(words[i - 1] ?? '')) return [];
    return isKind(word) ? `${word} ${words[i + 1] ?? ''}` : word;
  });
}

/**
 * Removes the columns that have neither a heading nor contents. They are the margin of a
 * spreadsheet.
 */
export function dropEmptyColumns(rows: readonly Row[]): Row[] {
  const isEmpty = (column: number): boolean =>
    rows[0]?.[column] === '' && rows.every((row) => !row[column]);
  return rows.map((row) => row.filter((_, column) => !isEmpty(column)));
}
