import {
  dropEmptyColumns,
  findSeparator,
  joinNames,
  type Row,
  splitCellsAt,
} from '../../tables/layout.ts';
import { isRole } from '../../tables/names.ts';
import { simplify, split, stripBars, unwrap } from '../../tables/text.ts';
import {
  type Field,
  findField,
  isNoVote,
  readBallotAndValue,
  readFields,
  readVote,
  refuse,
  type VoteReading,
} from '../../tables/vote.ts';
import { NOT_AN_ACCEPTOR } from './acceptors.ts';
import { type Entry, readEntry } from './entry.ts';

// This file reads pasted tables that have headings. The acceptors may be the rows or the columns.

/**
 * Matches the spaces that separate cells, but not those inside `no vote`, `Ann at 1` and `accepted
 * value`.
 */
const SPACES =
  /(?<!\b(?:no|at)| ) +(?! |at |(?<=(?:ccepted|romised|atest|ast) )(?:[Bb]allot|[Vv]alue|[Vv]ote)\b)/;
const NAME_HEADING = /^(?:acceptor|server|node|peer|replica|process|name|id|#|)s?$/i;
const NAME = /^(?:\p{L}+[ _#-]*)?[\p{L}\p{N}]+:?$/u;

/**
 * Returns the fields that the cells under a heading hold, for a heading such as `n_a`, `Promise
 * (n_p)` or `(value, ballot)`. Returns null if the heading is unknown.
 */
function readHeading(heading: string): Field[] | null {
  const [, name = '', inside = ''] = /^(.*?)(?:\((.*)\))?:?$/.exec(simplify(heading)) ?? [];
  const parts = inside.split(',').map(findField);
  if (parts.length > 1 && parts.every((field) => field !== undefined)) return parts;
  const field = findField(name);
  return field ? [field] : null;
}

/**
 * Whether a cell is a known heading. A lone `B` or `b` is not, although it could mean "ballot",
 * because it is an acceptor's name as in `a b c`.
 */
const isHeading = (cell: string): boolean => !/^[Bb]:?$/.test(cell) && readHeading(cell) !== null;

function readCells(headings: readonly Field[][], cells: Row): VoteReading {
  const fields = headings.flatMap((parts, i) => {
    const cell = simplify(cells[i] ?? '');
    const isWhole = parts.length === 1 || cell === '' || isNoVote(cell);
    const contents = isWhole ? parts.map(() => cell) : split(unwrap(cell) ?? cell, /,/);
    if (contents.length !== parts.length) return [['vote', cell] as const];
    return parts.map((field, at) => [field, contents[at]?.trim() ?? ''] as const);
  });
  return readFields(fields);
}

/**
 * Reads a table in which each of `rows` describes one acceptor. Returns an error message if a
 * heading cannot be read.
 * @param side the word for a heading's line in error messages, "row" or "column"
 */
function readRecords(headings: Row, rows: readonly Row[], side: string): Entry[] | string {
  const hasNames = !readHeading(headings[0] ?? '');
  const start = Number(hasNames);
  const named = headings.slice(start);
  if (hasNames && NOT_AN_ACCEPTOR.test(headings[0] ?? ''))
    return `The first ${side} is “${headings[0]}”. A table lists the acceptors of one instance.`;
  const unknown = named.find((heading) => !readHeading(heading));
  if (unknown !== undefined)
    return `The ${side} “${unknown}” cannot be read. Call it ballot, value, vote or promise, or delete it.`;
  const fields = named.map((heading) => readHeading(heading) ?? []);
  if (fields.flat().every((field) => field === 'promise'))
    return `The table has no ${side} of votes.`;
  // Where acceptors have names, an empty row is only space.
  const isNamed = hasNames && rows.some(([name]) => name);
  const records = isNamed ? rows.filter((row) => row.some(Boolean)) : rows;
  return records.map((row) => {
    const cells = row.slice(start);
    const read =
      cells.length === 1 && isNoVote(simplify(cells[0] as string))
        ? readVote('none')
        : cells.length === fields.length
          ? readCells(fields, cells)
          : refuse(
              `expected ${headings.length} cells, as in the headings, but found ${row.length}`,
            );
    const label = (hasNames && simplify(row[0] ?? '').replace(/:$/, '')) || null;
    return { text: row.join(' ').trim(), label, ...read };
  });
}

/**
 * Reads a table that has a row for each ballot and a column for each acceptor, with values in its
 * cells. That is how the *Practice* screen draws a table.
 */
function readBallotRows(names: Row, rows: readonly Row[]): Entry[] {
  return names.map((label, column) => {
    const votes = rows.flatMap(([ballot = '', ...cells]) => {
      const value = simplify(cells[column] ?? '');
      return value === '' || isNoVote(value) ? [] : [[simplify(ballot), value] as const];
    });
    const [only, other] = votes;
    const read = other
      ? refuse('expected only the latest vote')
      : only
        ? readBallotAndValue(...only)
        : readVote('none');
    return { text: [label, ...votes.map((vote) => vote.join(':'))].join(' '), label, ...read };
  });
}

function readAcross(header: Row, rows: readonly Row[]): Entry[] | string {
  const corner = simplify(header[0] ?? '');
  const hasCorner = NAME_HEADING.test(corner) || isHeading(corner);
  const names = header.slice(hasCorner ? 1 : 0);
  const hasRowHeadings = hasCorner || rows.every(({ length }) => length === names.length + 1);
  const width = names.length + Number(hasRowHeadings);
  const uneven = rows.find(({ length }) => length !== width);
  if (uneven) {
    const found = uneven.length - (width - names.length);
    return `The heading names ${names.length} acceptors, but “${uneven.join(' ').trim()}” has ${found} ${found === 1 ? 'cell' : 'cells'} for them. Write none for no vote.`;
  }
  if (findField(corner) === 'ballot' && hasCorner) return readBallotRows(names, rows);
  if (!hasRowHeadings && rows.length > 1)
    return 'Expected one row of votes under the names, or rows that start with ballot and value.';
  const headings = rows.map(([first = '']) => (hasRowHeadings && first) || 'vote');
  const records = names.map((name, i) => [
    name,
    ...rows.map((row) => row[i + width - names.length] ?? ''),
  ]);
  return readRecords(['', ...headings], records, 'row');
}

const splitAtSpaces = (line: string, isHeader: boolean): Row =>
  joinNames(split(line.trim(), SPACES), isHeader);

function splitCells(lines: readonly string[]): Row[] {
  const shared = findSeparator(lines[0] ?? '');
  return lines.map((line, i) => {
    const separator = shared ?? findSeparator(line, 3);
    return separator ? splitCellsAt(line, separator) : splitAtSpaces(line, i === 0);
  });
}

const isEntry = (cell: string): boolean =>
  cell !== '' && !isHeading(cell) && !readEntry(cell.replace(/:$/, '')).problem;

/**
 * Whether the cells are all acceptor names of the same style, such as `S1 S2 S3` or `Ann Bob Cat`.
 */
const areNames = (cells: Row): boolean =>
  cells.length > 1 &&
  cells.every((cell) => NAME.test(cell) && !isHeading(cell)) &&
  new Set(cells.map((cell) => /\p{N}/u.test(cell))).size === 1;

const isRowWithHeading = ([first = '', ...cells]: Row): boolean =>
  isHeading(first) && cells.length > 2;

/**
 * Reads a pasted table that has headings. Returns null if it has none, or an error message if its
 * layout is invalid.
 */
export function readGrid(allLines: readonly string[]): Entry[] | string | null {
  const top = allLines.findIndex((line) => line.trim() !== '');
  const lines = allLines
    .slice(top)
    .filter((line) => /[^ ]/.test(line))
    .map(stripBars);
  const table = splitCells(lines);
  const filled = table.filter((row) => row.some(Boolean));
  if (filled.length > 1 && filled.every(isRowWithHeading))
    return readAcross(filled[0]?.map(() => '') ?? [], filled);

  const [header = [], ...allRows] = dropEmptyColumns(table);
  const rows = allRows.filter((row) => row.some(Boolean));
  const cells = header.map(simplify);
  if (allRows.length === 0 || cells.length < 2 || cells.some(isEntry)) return null;
  // `S1 1 2` is an entry, but `Acceptor 1 2 3` may be a heading.
  if (!readEntry(lines[0] ?? '').problem && !rows.some(isRowWithHeading)) return null;
  if (areNames(cells.slice(1)))
    return readAcross(header, rows.length > 0 ? rows : allRows.slice(0, 1));
  if (!cells.some(isHeading)) return null;
  const at = isHeading(cells[0] ?? '') ? cells.findIndex((cell) => isRole(cell)) : -1;
  const namesFirst = (row: Row): Row =>
    at < 0 || row.length !== cells.length
      ? row
      : [row[at] ?? '', ...row.filter((_, i) => i !== at)];
  return readRecords(namesFirst(header), allRows.map(namesFirst), 'column');
}
