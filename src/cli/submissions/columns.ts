import { range } from 'd3-array';
import type { Cells } from './cells.ts';
import type { Identity } from './identity.ts';

// Works out what the columns of a class list hold, from their headers or else from their contents,
// which works in any language.

export const RUN = /run(=|%(25)*3D|-3D|&#)|"format"+\s*:/i;

const ENGLISH_HEADER =
  /^((first|last|full|given|family|your|student|user|sis|login)[ _]?){0,2}(name|surname|student|user|login|id( number)?|number|e-?mail( address)?)\W*$/i;
const OTHER_HEADER =
  /^((vor|nach|familien|vollständiger )name|(pré)?nom( de famille| complet)?|(nombre|(cog|sobre)?nome)( completo| y apellidos)?|apellido\(?s?\)?|(voor|achter)?naam|имя|фамилия|姓名|氏名|名前|이름)[\s:*]*$/i;
const ID_HEADER =
  /^((your|student|user|sis|login)[ _]?){0,2}(id([ _]?number)?|number|no|login|user[ _]?name|sid|matrikel(nummer|nr)|identifier)\W*$/i;
const EMAIL = /^[^\s@]+@[^\s@.]+\.[^\s@]+$/;
/** Matches a short text that contains a time of day or a numeric date. */
const TIME = /^(?=.{0,60}$).*(\d:\d\d|\d[./-]\d\d?[./-]\d)/;

export const isStudentHeader = (cell: string): boolean =>
  ENGLISH_HEADER.test(cell) || OTHER_HEADER.test(cell);

const getColumn = (rows: readonly Cells[], column: number): string[] =>
  rows.map((cells) => cells[column] ?? '').filter((cell) => cell !== '');

const isMostly = (cells: Cells, pattern: RegExp): boolean =>
  cells.filter((cell) => pattern.test(cell)).length > cells.length / 2;

/**
 * Whether a row of a class list looks like its header row. It does if one of its cells is a known
 * header such as "Name". It also does if a cell is above a column of email addresses or times
 * without being one itself.
 */
export const looksLikeHeader = (cells: Cells, rowsBelow: readonly Cells[]): boolean =>
  cells.some((cell, column) => {
    const below = getColumn(rowsBelow, column);
    if (isStudentHeader(cell)) return !below.includes(cell);
    return cell !== '' && [EMAIL, TIME].some((kind) => !kind.test(cell) && isMostly(below, kind));
  });

/**
 * Returns the indexes of the columns of a class list that identify the student, such as names or
 * email addresses. A timestamp or a serial number alone is avoided, because it does not say who the
 * student is.
 */
export function findNameColumns(header: Cells, rows: readonly Cells[]): number[] {
  const width = Math.max(...rows.map(({ length }) => length), header.length);
  const columns = Array.from({ length: width }, (_, column) => getColumn(rows, column));
  const isLinks = (cells: Cells): boolean => isMostly(cells, RUN);
  const isWords = (cells: Cells = []): boolean =>
    isMostly(cells, /\p{L}/u) && !isMostly(cells, TIME) && !isLinks(cells);
  const known = header.flatMap((cell, column) => (isStudentHeader(cell) ? column : []));
  if (known.some((column) => isWords(columns[column]))) return known;
  const first = isLinks(columns[0] ?? []) ? 1 : 0;
  if (known.length === 0 && isWords(columns[first])) return [first];
  const addresses = columns.findIndex((cells) => isMostly(cells, EMAIL));
  if (addresses >= 0) return [...new Set([...known, addresses])];
  if (known.length > 0) return known;
  const other = columns.findIndex(
    (cells) => cells.length > 0 && !isMostly(cells, TIME) && !isLinks(cells),
  );
  return [other >= 0 ? other : first];
}

/**
 * Returns the indexes of the columns of a class list that hold the student's id, name and email
 * address. A name may be spread over several columns.
 * @param studentColumns the result of `findNameColumns`
 */
export function findIdentityColumns(
  header: Cells,
  rows: readonly Cells[],
  studentColumns: readonly number[],
): Record<keyof Identity, readonly number[]> {
  const all = range(Math.max(...rows.map(({ length }) => length), 0));
  const holds = (column: number, pattern: RegExp): boolean =>
    isMostly(getColumn(rows, column), pattern);
  const isNumberedStudent = (column: number): boolean =>
    studentColumns.includes(column) && holds(column, /^\d+$/);
  const ids = all.filter((it) => ID_HEADER.test(header[it] ?? '') || isNumberedStudent(it));
  const filledIds = ids.filter((column) => getColumn(rows, column).length > 0);
  // Microsoft Forms numbers its responses in a first column named "ID".
  const countsRows = (column: number): boolean =>
    getColumn(rows, column).every((cell, index) => cell === String(index + 1));
  const id = filledIds.find((column) => !countsRows(column)) ?? filledIds[0];
  const emails = all.filter((column) => holds(column, EMAIL));
  const email = emails.find((column) => /mail/i.test(header[column] ?? '')) ?? emails[0];
  const isName = (column: number): boolean =>
    !ids.includes(column) &&
    !emails.includes(column) &&
    !/mail/i.test(header[column] ?? '') &&
    holds(column, /\p{L}/u);
  return {
    id: id === undefined ? [] : [id],
    name: studentColumns.filter(isName),
    email: email === undefined ? [] : [email],
  };
}
