import { parse } from 'csv-parse/sync';

export type Cells = readonly string[];

const DELIMITERS = ['\t', ';', ',', '|'];
const SAMPLE_ROWS = 50;
const LINE_BREAK = /\r\n?|\n/;
const LINK_CELL = /^ *"?([a-z]+:\/\/|#).*run(=|%)/i;

export const hasText = (cells: Cells): boolean => cells.some((cell) => cell !== '');

/**
 * Returns a pattern that matches each CSV cell that begins with a quotation mark. Its capture group
 * is set only if the cell is properly quoted, which means that it also ends with a quotation mark.
 */
function getQuotePattern(delimiter: string): RegExp {
  const plain = `[^${delimiter}\\r\\n]`;
  const quoted = `("[^"]*(?:""[^"]*)*") *(?!${plain})`;
  const beginsWithQuotation = `"[^"\\r\\n]*" ${plain}*`;
  return new RegExp(`(?<!${plain})(?:${quoted}|${beginsWithQuotation}|"${plain}*)`, 'g');
}

/**
 * Parses CSV text into rows of trimmed cells. A quotation mark that does not enclose a whole cell
 * is treated as ordinary text. It is escaped before parsing, because the CSV library would
 * otherwise read on to the next quotation mark, even in a later row.
 */
export function parseRecords(text: string, delimiter: string, maxRows: number): Cells[] {
  const escaped = text.replace(
    getQuotePattern(delimiter),
    (cell, quoted?: string) => quoted ?? `"${cell.replaceAll('"', '""')}"`,
  );
  return parse(escaped, {
    ...{ delimiter, to: maxRows, record_delimiter: ['\r\n', '\n', '\r'] },
    ...{ relax_column_count: true, relax_quotes: true },
  }).map((cells) => cells.map((cell) => cell.trim()));
}

/**
 * Guesses the delimiter of CSV text. It picks the candidate that leaves the fewest rows with only
 * one cell.
 */
export function detectDelimiter(text: string): string {
  const unsplit = DELIMITERS.map(
    (delimiter) =>
      parseRecords(text, delimiter, SAMPLE_ROWS).filter(({ length }) => length === 1).length,
  );
  return DELIMITERS[unsplit.indexOf(Math.min(...unsplit))] ?? ',';
}

/**
 * Checks CSV text for quotation marks that make it unclear where a row ends.
 * @returns an error message if the rows cannot be separated reliably, and otherwise a list of
 *   warnings about lines that were joined into one row
 */
export function checkQuotes(
  text: string,
  delimiter: string,
  records: readonly Cells[],
): string | string[] {
  const width = getUsualWidth(records);
  if (width === null) return [];
  const lines = text.split(LINE_BREAK);
  const pattern = getQuotePattern(delimiter);
  /**
   * Splits the lines `from` to `to` into cells, treating each non-blank line as a row of its own.
   */
  const readLines = (from: number, to: number): Cells[] =>
    lines
      .slice(from, to + 1)
      .filter((line) => line.trim() !== '')
      .map((line) => line.replace(pattern, (cell) => cell.replaceAll(delimiter, ' ')))
      .map((line) => line.split(delimiter));
  const notes: string[] = [];
  let [first, counted, checked] = [0, 0, -1];
  for (const { 0: cell, 1: quoted, index } of text.matchAll(pattern)) {
    first += countLineBreaks(text.slice(counted, index));
    counted = index;
    const mark = `line ${first + 1}: a quotation mark`;
    const last = first + countLineBreaks(cell);
    if (quoted === undefined) {
      if (cell.split('"').length % 2 === 1 || first === checked) continue;
      checked = first;
      let next = first + 1;
      while (lines[next]?.trim() === '') next++;
      if (readLines(first, next).some(({ length }) => length < width))
        return `${mark} is not closed, so it is unclear where the row ends: close or remove it`;
    } else if (last > first && cell.includes(delimiter)) {
      const rows = readLines(first, last);
      const areRows = rows.every(({ length }) => length === width);
      // Prose contains commas and semicolons, so with those delimiters the number of cells can
      // match by chance.
      if (haveLinksInOneColumn(rows) || (areRows && !',;'.includes(delimiter)))
        return `${mark} is closed only on line ${last + 1}, which would join several rows: remove it`;
      if (areRows) notes.push(`${mark} joins it with line ${last + 1}; check that this is one row`);
    }
  }
  return notes;
}

const countLineBreaks = (text: string): number => text.split(LINE_BREAK).length - 1;

/**
 * Returns the most common number of cells in a row, ignoring rows with a single cell. Returns null
 * if the table has only one column.
 */
function getUsualWidth(records: readonly Cells[]): number | null {
  const counts = new Map<number, number>();
  for (const { length } of records)
    if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0] ?? null;
}

function haveLinksInOneColumn(rows: readonly Cells[]): boolean {
  const columns = rows
    .filter(({ length }) => length > 1)
    .map((cells) => cells.findIndex((cell) => LINK_CELL.test(cell)))
    .filter((column) => column >= 0);
  return new Set(columns).size < columns.length;
}
