/*
 * Splits the lines of a pasted log that have only spaces between their cells. A space may also lie
 * inside a cell, as in `red 2.1`, and a run of spaces may stand for a hole.
 */

import { max, min, pairs, range, sort } from 'd3-array';
import { NO_OP } from '#protocols/shared/value';
import { readBallot } from '../../tables/ballots.ts';
import { joinNames, type Row } from '../../tables/layout.ts';
import { isRole } from '../../tables/names.ts';
import { simplify, split } from '../../tables/text.ts';
import { isPhrase, parseRequest, readCellText, VERB } from '../spelling.ts';
import {
  beginsLabel,
  isCounting,
  isNumber,
  looksLikeHeading,
  MARKED_NAME,
  PasteError,
  readSlotNumbers,
  SERVER_NAME,
} from './labels.ts';

/** A piece of a line, with the positions at which it starts and ends. */
interface Piece {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** Whether the piece is a row's name or part of a heading, and so not part of any log cell. */
  readonly isLabel?: boolean;
}
type Line = readonly Piece[];

const LEADING_NAME = new RegExp(`^ *(?:${MARKED_NAME}|${SERVER_NAME})`, 'u');
/** Matches the spaces between words, but not those in `x = 1`, `red @ 2` or `2.1: red`. */
const SPACES = /(?<![ =@←→:]|[-=]>| at) +(?![ =@←→]|[+:]=|->|at )/;
const ENDS_IN_VERB = new RegExp(String.raw`\b(?:${VERB}|no)$`, 'i');
const MAX_REQUEST_WORDS = 3;

/** Returns the label of a cell's value, or undefined if the cell is a hole or cannot be read. */
export function getValue(text: string): string | undefined {
  const cell = readCellText(text);
  return typeof cell === 'string' ? undefined : cell?.label;
}

const isReadable = (text: string): boolean => typeof readCellText(text) !== 'string';

/** Whether a text can only be a ballot, such as `2.1` or `(2)`. A bare `2` can also be a value. */
export const isLoneBallot = (text: string): boolean =>
  !isNumber(text) &&
  readBallot(simplify(text)) !== null &&
  (!isReadable(text) || /^\W\d+\W$/.test(text));

/** Refuses two neighbours such as `red` and `3`, which could also be a value and its ballot. */
export function checkNeighbours(a: string, b: string, separator: string): void {
  const both = a + separator + b;
  if ((isNumber(a) || isNumber(b)) && a && b && getValue(both) !== undefined)
    throw new PasteError(
      `“${both}” could be two slots, or one value with its ballot. Write “${a} | ${b}” for two slots, or “(${a}, ${b})” for one.`,
    );
}

/** Whether a word of a name such as `red blue` is a value by itself in one of these cells. */
export function hasWordElsewhere(phrase: string, cells: Row): boolean {
  const words = getValue(phrase)?.split(' ') ?? [];
  return cells.some((cell) => words.includes(getValue(cell) ?? ''));
}

export const refusePhrase = (phrase: string): PasteError =>
  new PasteError(
    `“${phrase}” could be one value or several slots. Put commas between the slots, or quotes around a value.`,
  );

/** Finds where in a line each of its parts is, given in their order. */
function locate(line: string, parts: Row, from = 0): Piece[] {
  let end = from;
  return parts.filter(Boolean).map((text) => {
    const words = text.trim().split(/ +/);
    const start = line.indexOf(words[0] as string, end);
    for (const word of words) end = line.indexOf(word, end) + word.length;
    return { text: text.trim(), start, end };
  });
}

const join = (pieces: Line): Piece => ({
  text: pieces.map(({ text }) => text).join(' '),
  start: pieces[0]?.start ?? 0,
  end: pieces.at(-1)?.end ?? 0,
});

/** Splits a line at its spaces into the labels that it has if it is a heading. */
export function splitHeading(line: string): Row {
  const [first = '', ...rest] = split(line.trim(), / +/);
  // In `Server slot 1 slot 2`, the first word is the table's corner.
  return beginsLabel(rest[0] ?? '')
    ? [first, ...joinNames(rest, false, beginsLabel)]
    : joinNames([first, ...rest], true, beginsLabel);
}

/** Joins the words of each request such as `get a` or `SET x=1`, and those of `no op`. */
function joinRequests([word, ...rest]: Line): Line {
  if (!word) return [];
  const count = range(ENDS_IN_VERB.test(word.text) ? MAX_REQUEST_WORDS : 0).find((more) => {
    const cell = readCellText(join([word, ...rest.slice(0, more)]).text);
    if (typeof cell === 'string') return false;
    return cell === null || cell.label === NO_OP || parseRequest(cell.label) !== null;
  });
  return [join([word, ...rest.slice(0, count ?? 0)]), ...joinRequests(rest.slice(count ?? 0))];
}

/** Joins each ballot to the value on one side of it. Returns null if a ballot has none there. */
function joinBallots(lines: readonly Line[], side: 1 | -1): readonly Line[] | null {
  const joined = lines.map((line) =>
    line.flatMap((piece, i) => {
      if (isLoneBallot(piece.text)) return line[i + side] ? [] : piece;
      const ballot = line[i - side];
      if (!ballot || !isLoneBallot(ballot.text)) return piece;
      return piece.isLabel ? [piece, ballot] : join(side < 0 ? [piece, ballot] : [ballot, piece]);
    }),
  );
  const isSound = (piece: Piece): boolean => piece.isLabel || isReadable(piece.text);
  const hasTwoInARow = lines.some((line) =>
    pairs(line).some((pair) => pair.every(({ text }) => isLoneBallot(text))),
  );
  return !hasTwoInARow && joined.flat().every(isSound) ? joined : null;
}

/** Joins all ballots to the values before them, or all to the values after them, or else to the nearer ones. */
function placeBallots(lines: readonly Line[]): readonly Line[] {
  const [toLeft, toRight] = [joinBallots(lines, -1), joinBallots(lines, 1)];
  const ballot = lines.flat().find(({ text }) => isLoneBallot(text))?.text;
  if (!ballot || !toLeft || !toRight) return toLeft ?? toRight ?? lines;
  const leanings = lines.flatMap((line) =>
    pairs(pairs(line)).flatMap(([[before, one], [, after]]) =>
      isLoneBallot(one.text) ? one.start - before.end - (after.start - one.end) : [],
    ),
  );
  if (leanings.every((leaning) => leaning < 0)) return toLeft;
  if (leanings.every((leaning) => leaning > 0)) return toRight;
  throw new PasteError(
    `The ballot ${ballot} could belong to the value before it or to the one after it. Put commas between the slots.`,
  );
}

/** The widths of the spaces between a line's log cells. */
const listGaps = (line: Line): number[] =>
  pairs(line).flatMap(([a, b]) => (a.isLabel ? [] : b.start - a.end));

/**
 * Sorts the pieces into the columns in which they stand. Returns null if they do not line up.
 * @param gutter the least number of spaces between two columns of log cells
 */
function alignColumns(lines: readonly Line[], gutter: number): Row[] | null {
  const columns: Piece[][] = [];
  const getEnd = (column: Line = []): number => max(column, ({ end }) => end) ?? -1;
  for (const piece of sort(lines.flat(), ({ start }) => start))
    if (piece.start > getEnd(columns.at(-1))) columns.push([piece]);
    else columns.at(-1)?.push(piece);
  const table = lines.map((line) =>
    columns.map((column) => line.filter((piece) => column.includes(piece))),
  );
  const narrowest = min(lines.flatMap((line) => pairs(line, (a, b) => b.start - a.end))) ?? 0;
  const areApart = pairs(columns).every(([left, right], i) => {
    // Two close columns that no row uses together may be one column that is typed unevenly.
    const isProven = table.some((row) => row[i]?.length && row[i + 1]?.length);
    const least = Math.max(
      left.every(({ isLabel }) => isLabel) ? 1 : gutter,
      isProven ? 1 : narrowest,
    );
    return (right[0]?.start ?? 0) - getEnd(left) >= least;
  });
  return areApart && table.flat().every(({ length }) => length < 2)
    ? table.map((row) => row.map(([piece]) => piece?.text ?? ''))
    : null;
}

/** Whether all spaces between the cells are equally wide, or are too narrow to stand for a hole. */
function hasNoHoles(lines: readonly Line[]): boolean {
  const gaps = lines.flatMap((line) => pairs(line, (a, b) => b.start - a.end));
  const indents = lines.flatMap(([first]) => (first && !first.isLabel ? first.start : []));
  const isEven = (max(indents) ?? 0) - (min(indents) ?? 0) < 2;
  return isEven && (gaps.every((gap) => gap < 3) || new Set(gaps).size < 2);
}

const toRows = (lines: readonly Line[]): Row[] => lines.map((line) => line.map(({ text }) => text));

/** Returns where each line's name ends, which is 0 for a line without a name. */
function findNameEnds(lines: readonly string[], heading: Row | null): number[] {
  const firsts = lines.map((line) => {
    const [word = '', next] = line.trim().split(/ +/);
    return locate(line, [beginsLabel(word) && next ? `${word} ${next}` : word])[0];
  });
  const words = firsts.flatMap((first) => first?.text ?? []);
  const areNames =
    (heading !== null && heading.length > 2 && readSlotNumbers(words) !== null) ||
    ((heading !== null || words.length > 2) && isCounting(words));
  return lines.map(
    (line, i) => LEADING_NAME.exec(line)?.[0].length ?? ((areNames && firsts[i]?.end) || 0),
  );
}

/**
 * Splits lines at their spaces. Where the cells stand in columns, a gap in a column is a hole.
 * @throws PasteError if the spaces have two reasonable readings
 */
export function splitSpacedLines(allLines: readonly string[]): Row[] {
  const [top = '', next] = allLines;
  // `Node 1 7` is a row rather than a heading if the next line begins with `Node` too.
  const [first] = splitHeading(top);
  const mayBeHeading =
    next !== undefined && !(isRole(first ?? '') && splitHeading(next)[0] === first);
  const heading = mayBeHeading && looksLikeHeading(splitHeading(top)) ? splitHeading(top) : null;
  const lines = allLines.slice(heading ? 1 : 0);
  const nameEnds = findNameEnds(lines, heading);
  const toLabels = (pieces: Line): Line => pieces.map((piece) => ({ ...piece, isLabel: true }));
  const cut = (separator: RegExp): Line[] => [
    ...(heading ? [toLabels(locate(top, heading))] : []),
    ...lines.map((line, i) => [
      ...toLabels(locate(line, [line.slice(0, nameEnds[i])])),
      ...joinRequests(locate(line, split(line.slice(nameEnds[i]).trim(), separator), nameEnds[i])),
    ]),
  ];

  // Where two spaces separate the cells, one space lies inside a cell.
  const chunks = cut(/ {2,}/);
  const cells = chunks.flat().filter(({ isLabel }) => !isLabel);
  const hasWideGaps = chunks.flatMap(listGaps).length > 0;
  const phrase = cells.find(({ text }) => isPhrase(getValue(text) ?? ''));
  if ((hasWideGaps || heading) && cells.every(({ text }) => isReadable(text))) {
    const aligned = alignColumns(chunks, 2);
    if (aligned) return aligned;
    const mayBeTwo = cells.some(({ text }) => text.includes(' ') && text.split(' ').some(isNumber));
    if (hasWideGaps && !phrase && !mayBeTwo && hasNoHoles(chunks)) return toRows(chunks);
  }

  const words = placeBallots(cut(SPACES));
  // In `S1  inc x`, the wide space after the name may be the one that separates cells.
  const isSetOff = chunks.every(([name, cell]) => !cell || cell.start - (name?.end ?? 0) > 1);
  if (
    phrase &&
    !hasWideGaps &&
    isSetOff &&
    nameEnds.some(Boolean) &&
    !hasWordElsewhere(
      phrase.text,
      cells.map(({ text }) => text),
    )
  )
    throw refusePhrase(phrase.text);
  const isAsWideAsHeading =
    heading !== null && max(words.slice(1), ({ length }) => length) === heading.length;
  for (const [a, b] of words.flatMap((line) => pairs(line)))
    if (!a.isLabel && b.start - a.end === 1 && !isAsWideAsHeading)
      checkNeighbours(a.text, b.text, ' ');
  // A column of servers may be empty anywhere, whereas a row of slots usually just ends early.
  const hasServersAcross = heading !== null && !readSlotNumbers(heading.slice(-1));
  const isShort =
    hasServersAcross && words.some(({ length }) => length > 0 && length < heading.length);
  if (hasNoHoles(words) && !(hasWideGaps && phrase) && !isShort) return toRows(words);
  const aligned = alignColumns(words, 1);
  if (aligned) return aligned;
  throw new PasteError(
    'The columns do not line up, so it is unclear which slot each value is in. Put commas between the slots, and write _ for a hole.',
  );
}
