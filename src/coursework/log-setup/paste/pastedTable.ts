/* Decides which rows and columns of a pasted log are its heading and its servers' names. */

import { max, range } from 'd3-array';
import type { Row } from '../../tables/layout.ts';
import {
  dropColon,
  getKind,
  isCorner,
  isCounting,
  isNumber,
  isServerName,
  looksLikeHeading,
  PasteError,
  readSlotNumbers,
  trimRow,
} from './labels.ts';
import { getValue } from './spacedLines.ts';

/** A pasted log with one row for each server. */
export interface PastedTable {
  /** The name of each row, or null if the rows have no names. */
  readonly names: Row | null;
  /** The slot number of each column, or null if the table does not number its slots. */
  readonly slots: readonly number[] | null;
  readonly rows: readonly Row[];
  /** Whether the servers were the columns of the pasted text. */
  readonly isTurned: boolean;
}

const ADD_NAMES = 'Begin the rows with S1:, S2: and so on.';

const isFilled = (row: Row): boolean => row.some(Boolean);
const isName = (cell = ''): boolean => isServerName(cell) || cell.endsWith(':');
const getFirsts = (rows: readonly Row[]): Row => rows.map(([first = '']) => first);
const dropFirsts = (rows: readonly Row[]): Row[] => rows.map((row) => row.slice(1));
const listValues = (rows: readonly Row[]): string[] =>
  rows.flat().flatMap((it) => getValue(it) ?? []);
const quote = (row: Row): string => `“${row.filter(Boolean).join(' ')}”`;

/** Whether any of the rows has a value that is written like this name, as `B` is like `A`. */
const hasValueLike = (name: string, rows: readonly Row[]): boolean =>
  listValues(rows).some((value) => getKind(value) === getKind(name));

/** Whether the first column, which has no heading, holds names rather than values. */
function hasNames(rows: readonly Row[]): boolean {
  const firsts = getFirsts(rows);
  if (firsts.some(isName)) return true;
  const others = dropFirsts(rows);
  if (rows.length < 2 || !others.some(isFilled)) return false;
  const [first = ''] = firsts;
  const mayBeNames = isCounting(firsts) && !hasValueLike(first, others);
  // In `1 red`, the number could also be a ballot.
  const mayBeBallots = isNumber(first) && others.every((row) => trimRow(row).length < 2);
  if (mayBeNames && rows.length > 2 && !mayBeBallots) return true;
  // No slot can have a different value at every server.
  const areAllDifferent = rows.length > 2 && new Set(listValues([firsts])).size === rows.length;
  if (mayBeNames || areAllDifferent)
    throw new PasteError(
      `The first column, ${quote(firsts)}, could be the servers’ names or part of their logs. ${ADD_NAMES}`,
    );
  return false;
}

/** Refuses rows without names if one of them may not be a server. */
function checkUnnamedRows(rows: readonly Row[]): void {
  const isSpace = (row: Row = []): boolean => row.length === 0;
  const isDoubleSpaced =
    rows.length > 3 && rows.every((row, i) => isSpace(row) || isSpace(rows[i + 1]));
  if (isSpace(rows[0]) || isDoubleSpaced)
    throw new PasteError(
      'An empty line could be a server that holds nothing. Write _ on it, or delete it.',
    );
  const [first = [], ...others] = rows;
  const values = listValues(others);
  const isApart = !listValues([first]).some((value) => values.includes(value));
  const isWords = /^\p{L}[\p{L}\d]*(?: \p{L}[\p{L}\d]*)+$/u.test(trimRow(first).join(' '));
  // Without its first row, a table of four or six rows has a usual number of servers.
  if (isFilled(first) && isApart && rows.length > 2 && (rows.length % 2 === 0 || isWords))
    throw new PasteError(
      `The first row, ${quote(first)}, could be a heading or a server’s log. Delete it if it is a heading. Otherwise, begin the rows with S1:, S2: and so on.`,
    );
}

/** Reads rows that each belong to one server. */
function readServerRows(
  allRows: readonly Row[],
  slots: readonly number[] | null,
  hasCorner: boolean,
): PastedTable {
  const filled = allRows.filter(isFilled);
  // A corner may also stand above rows that have no names.
  const isNamed = (hasCorner && getFirsts(filled).some(Boolean)) || hasNames(filled);
  if (!isNamed) {
    const rows = hasCorner ? allRows.map((row) => (row.length > 1 ? row.slice(1) : row)) : allRows;
    // The empty rows below a spreadsheet's table are not servers, unless they complete a cluster.
    const count =
      rows.length % 2 === 1 && rows.length <= 5 ? rows.length : 1 + rows.findLastIndex(isFilled);
    if (!slots) checkUnnamedRows(rows.slice(0, count));
    return { names: null, slots, rows: rows.slice(0, count), isTurned: false };
  }
  const firsts = getFirsts(filled);
  const nameless = filled.find(([first]) => !first || (firsts.some(isName) && !isName(first)));
  if (nameless)
    throw new PasteError(
      `The row ${quote(nameless)} is neither a heading of slot numbers nor the row of a named server. Delete it, or give it a name like the others.`,
    );
  if (readSlotNumbers(firsts) && !firsts.map(dropColon).some(isNumber))
    throw new PasteError(
      'Each row is a slot, so a heading must name the servers, as in slot, S1, S2, S3.',
    );
  return { names: firsts.map(dropColon), slots, rows: dropFirsts(filled), isTurned: false };
}

/** Reads a table that has a column for each server and a row for each slot. */
function readServerColumns(names: Row, allRows: readonly Row[], hasCorner: boolean): PastedTable {
  const filled = allRows.filter(isFilled);
  const isWider = filled.some((row) => row.length > names.length);
  const slots = hasCorner || isWider ? readSlotNumbers(getFirsts(filled)) : null;
  if (hasCorner && !slots)
    throw new PasteError(
      'The heading names the servers, so each row must begin with the number of its slot, in ascending order.',
    );
  const rows = slots ? dropFirsts(filled) : allRows.filter((row) => row.length > 0);
  const long = rows.find((row) => trimRow(row).length > names.length);
  if (long) throw new PasteError(`The row ${quote(long)} has more cells than the heading.`);
  return {
    names: names.map(dropColon),
    slots,
    rows: names.map((_, i) => rows.map((row) => row[i] ?? '')),
    isTurned: true,
  };
}

/**
 * Finds the heading and the names in a pasted log's rows, and turns the table if its servers are
 * columns.
 * @throws PasteError if a row or column can be read both as labels and as values
 */
export function readPastedTable(pasted: readonly Row[]): PastedTable {
  const width = max(pasted, ({ length }) => length) ?? 0;
  const isLabelled =
    looksLikeHeading(pasted[0]?.filter(Boolean) ?? []) || pasted.flat().some(isName);
  // In a table without labels, an empty column is a hole at every server.
  const margin = isLabelled ? range(width).findIndex((i) => pasted.some((row) => row[i])) : 0;
  const all = pasted.map((row) => row.slice(margin));
  const [top = [], ...body] = all;
  const filled = body.filter(isFilled);
  const firsts = getFirsts(filled);
  const [corner = '', ...afterCorner] = trimRow(top);
  const isAboveNames = filled.length > 0 && firsts.every(isName) && !isServerName(corner);
  const hasCorner =
    corner === '' ||
    isCorner(corner) ||
    (isAboveNames && !isName(corner) && !readSlotNumbers([corner]));
  const labels = hasCorner ? afterCorner : trimRow(top);
  if (filled.length === 0) {
    if (looksLikeHeading(top) && (isCorner(corner) || isServerName(corner)))
      throw new PasteError(`${quote(top)} is a heading with no rows under it.`);
    return readServerRows(all, null, false);
  }

  const slots = readSlotNumbers(labels);
  const areSlotsBelow = readSlotNumbers(firsts) !== null;
  if (slots) {
    const isBare = labels.every(isNumber);
    const mayBeServers = (cells: Row): boolean => isCounting(cells) && cells.length <= 5;
    if (
      hasCorner &&
      isBare &&
      labels.length > 2 &&
      mayBeServers(labels) &&
      areSlotsBelow &&
      !isAboveNames
    ) {
      if (firsts.length < 2 || !mayBeServers(firsts)) return readServerColumns(labels, body, true);
      throw new PasteError(
        'Both the rows and the columns are numbered, so either could be the servers. Name the servers S1, S2 and so on.',
      );
    }
    const isCertain = isAboveNames || isCorner(corner) || !isBare;
    const isLikely = (hasCorner || labels.length > 1) && isCounting(labels);
    if (
      isLikely &&
      !isCertain &&
      hasValueLike('1', isCounting(firsts) ? dropFirsts(filled) : filled)
    )
      throw new PasteError(
        `The first row, ${quote(top)}, could be slot numbers or a server’s log. ${ADD_NAMES}`,
      );
    if (isCertain || isLikely) {
      // The corner may also be a word before the numbers, with no column of its own.
      const isCornerColumn = corner === '' || filled.some((row) => row.length > slots.length);
      return readServerRows(body, slots, hasCorner && isCornerColumn);
    }
  }
  const hasSlotColumn =
    areSlotsBelow && (hasCorner || filled.some((row) => row.length > labels.length));
  const areServers =
    labels.every(isServerName) || (hasSlotColumn && (isCorner(corner) || isCounting(labels)));
  return labels.length > 1 && areServers
    ? readServerColumns(labels, body, hasCorner)
    : readServerRows(all, null, false);
}
