/* Recognizes the labels of a pasted log: the names of its servers and the numbers of its slots. */

import { pairs } from 'd3-array';
import type { Row } from '../../tables/layout.ts';
import { getNumbers, isRole, ROLE } from '../../tables/names.ts';

/** The reason why a paste is refused. The message is shown to the user. */
export class PasteError extends Error {}

/** A pattern for a name that can only be a server's, such as `S1`, `N0` or `Node 2`. */
export const SERVER_NAME = String.raw`(?:[SsNn][_-]?\d+|(?:${ROLE}|SERVER|NODE)(?:[ _-]?#?\d+| \p{L}))(?![\p{L}\p{N}_.'])`;
/** A pattern for any name that a colon marks as one, as in `Alice: red` or `1: red`. */
export const MARKED_NAME = String.raw`(?:${SERVER_NAME} ?:(?!=)|(?:\p{L}[\p{L}\p{N}_]*(?: #?\d+)?|\d+) ?:(?=\s|$))`;

const SLOT = '(?:log )?(?:slot|instance|index|entry|position|seq)';
const SLOT_WORD = new RegExp(`^${SLOT}$`, 'i');
const SLOT_LABEL = new RegExp(String.raw`^(?:${SLOT} ?)?#?(\d+)[:.]?$`, 'i');
const CORNER = new RegExp(`^(?:(?:${SLOT}|${ROLE}|name|id|log|#)s?[ /\\\\:]*)+$`, 'i');
const CLEAR_NAME = new RegExp(`^${SERVER_NAME}:?$`, 'u');

/** Whether a word begins a label of two words, such as `Node 2` or `slot 3`. */
export const beginsLabel = (word: string): boolean => isRole(word) || SLOT_WORD.test(word);

/** Whether a cell can be the word in a table's top left corner, such as `slot` or `Server`. */
export const isCorner = (cell: string): boolean => CORNER.test(cell);

export const isServerName = (cell: string): boolean => CLEAR_NAME.test(cell);

export const isNumber = (cell: string): boolean => /^\d+$/.test(cell);

export const dropColon = (name: string): string => name.replace(/ ?:$/, '');

/** Returns what a name has apart from its number or letter, so that `A` and `B` are of one kind. */
export const getKind = (name: string): string =>
  dropColon(name)
    .replace(/^[A-Z]$/, 'letter:')
    .replace(/\d+$/, '#')
    .toLowerCase();

/** Whether the cells count up as servers' names do, such as `A B C`, `0 1 2` or `p1 p2 p3`. */
export function isCounting(cells: Row): boolean {
  const numbers = getNumbers(cells.map(dropColon));
  const first = numbers[0] ?? Number.NaN;
  return (
    first <= 1 &&
    numbers.every((number, i) => number === first + i) &&
    cells.every((cell) => /^[\p{L}\p{N}_]+:?$/u.test(cell)) &&
    new Set(cells.map(getKind)).size === 1
  );
}

/** Returns the numbers of labels such as `1` or `slot 2`, or null unless all are such and ascend. */
export function readSlotNumbers(cells: Row): number[] | null {
  const numbers = cells.map((cell) => Number(SLOT_LABEL.exec(cell)?.[1]));
  return numbers.length > 0 && pairs([-1, ...numbers]).every(([a, b]) => a < b) ? numbers : null;
}

/** Removes the empty cells at the end of a row. */
export const trimRow = (row: Row): Row => row.slice(0, 1 + row.findLastIndex(Boolean));

/** Whether a row has the form of a heading, which lists slot numbers or servers. */
export function looksLikeHeading(row: Row): boolean {
  const [first = '', ...rest] = trimRow(row);
  const labels = first === '' || isCorner(first) ? rest : [first, ...rest];
  if (readSlotNumbers(labels)) return true;
  return labels.length > 1 && (labels.every(isServerName) || (labels === rest && isCounting(rest)));
}
