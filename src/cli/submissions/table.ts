import { groups } from 'd3-array';
import { type Cells, checkQuotes, detectDelimiter, hasText, parseRecords } from './cells.ts';
import {
  findIdentityColumns,
  findNameColumns,
  isStudentHeader,
  looksLikeHeader,
  RUN,
} from './columns.ts';
import { createIdentity, type Identity } from './identity.ts';

export interface StudentRow {
  /** The number of the row, counted from 1 as in a spreadsheet. */
  readonly row: number;
  readonly student: string;
  readonly identity: Identity;
  readonly cells: Cells;
}

export interface ClassTable {
  readonly rows: readonly StudentRow[];
  /**
   * The assumptions made while reading the table, such as which row is the header. They are printed
   * for the instructor to check.
   */
  readonly notes: readonly string[];
}

const MAX_ROWS = 10_000;
const MAX_COLUMNS = 1000;
const MAX_TITLE_ROWS = 20;
const CODE_FENCE = /^```\w*$/;

/**
 * Reads a class list, which is a CSV table with one student's submission in each row. If the file's
 * extension is not `.csv` or `.tsv`, its content must clearly be a table.
 * @returns the table, null if the text is not a table of links or recorded runs, or an error
 *   message if it cannot be read
 */
export function readClassTable(file: string, text: string): ClassTable | string | null {
  const isNamedTable = /\.[ct]sv$/i.test(file);
  if (!RUN.test(text)) return null;
  let [delimiter, records]: [string, Cells[]] = [',', []];
  try {
    delimiter = detectDelimiter(text);
    records = parseRecords(text, delimiter, MAX_ROWS + 1);
  } catch (error) {
    return isNamedTable ? `not CSV: ${(error as Error).message}` : null;
  }
  if (!isNamedTable && !isClearlyTable(records, delimiter)) return null;
  if (records.some(({ length }) => length > MAX_COLUMNS))
    return `expected at most ${MAX_COLUMNS} columns`;
  if (records.length > MAX_ROWS) return `expected at most ${MAX_ROWS} rows`;
  const table = findStudents(file, withoutHeaderLinks(records));
  if (!table) return null;
  const doubts = checkQuotes(text, delimiter, records);
  if (typeof doubts === 'string') return doubts;
  return { ...table, notes: [...table.notes, ...doubts.map((doubt) => `In ${file}, ${doubt}.`)] };
}

const hasRun = (cells: Cells): boolean => cells.some((cell) => RUN.test(cell));
/** Whether a cell contains only a link or a recorded run in JSON, with no other words around it. */
const isOnlyRun = (cell: string): boolean => RUN.test(cell) && /^(\{|\S*$)/.test(cell);

function isClearlyTable(records: readonly Cells[], delimiter: string): boolean {
  const [header = [], ...rows] = records.filter(hasText);
  const isRegular = rows.length > 1 && rows.every(({ length }) => length === header.length);
  if (header.length < 2 || !isRegular) return false;
  return delimiter === '\t' ? !header.includes('') : looksLikeHeader(header, rows);
}

/**
 * Replaces the links in a table's title and header rows with "…". A title or a form's question may
 * quote the homework link, and its row must not be mistaken for a student's submission.
 */
function withoutHeaderLinks(records: readonly Cells[]): readonly Cells[] {
  for (const [index, cells] of records.slice(0, MAX_TITLE_ROWS).entries()) {
    const isTitle = !hasText(cells.slice(1));
    if (isTitle) continue;
    const below = records.slice(index + 1);
    const mayBeHeader = cells.filter(Boolean).length > 1 && !cells.some(isOnlyRun);
    if (mayBeHeader && below.some(hasText) && looksLikeHeader(cells, below)) {
      const above = records.slice(0, index + 1);
      return [...above.map((row) => row.map((cell) => (RUN.test(cell) ? '…' : cell))), ...below];
    }
    if (hasRun(cells)) break;
  }
  return records;
}

/**
 * Whether the table is a form filled in by one student rather than a class list. Such a form has
 * its labels in the first column, as in a row "Name, Ann" above a row "Link, https://…".
 */
function isOneStudentsForm(records: readonly Cells[]): boolean {
  const [[label = ''] = [], other] = records.filter(hasRun);
  return !other && /^(link|url|attempt|answer|solution)$|:$/i.test(label);
}

function findStudents(file: string, records: readonly Cells[]): ClassTable | null {
  const firstWithRun = records.findIndex(hasRun);
  const example = records[firstWithRun];
  if (!example || isOneStudentsForm(records)) return null;
  const runColumn = example.findIndex((cell) => RUN.test(cell));
  // A title above the header has no cell in the column of links.
  const above = records.slice(0, firstWithRun).map((cells) => (cells[runColumn] ? cells : null));
  const known = above.findIndex((cells) => cells?.some(isStudentHeader));
  const header = known >= 0 ? known : above.findIndex((cells) => cells !== null);
  const body = records.slice(header + 1, records.findLastIndex(hasText) + 1);
  const nameColumns = findNameColumns(records[known] ?? [], body);
  const { id, name, email } = findIdentityColumns(records[header] ?? [], body, nameColumns);
  const rows = body
    .map((cells, index) => {
      const read = (columns: readonly number[]): string[] =>
        columns.map((column) => cells[column] ?? '').filter((it) => it !== '' && !RUN.test(it));
      const student = read(nameColumns).join(', ');
      const identity = createIdentity({
        id: read(id)[0],
        name: read(name).join(' '),
        email: read(email).find((cell) => cell.includes('@')),
      });
      return { row: header + index + 2, student, identity, cells };
    })
    // A blank line is a row only in a table of one column.
    .filter(({ cells }) => hasText(cells) || cells.length > 1 || example.length === 1)
    .filter(({ cells }) => !CODE_FENCE.test(cells.join()));
  const isGuess = known < 0 && header >= 0;
  const notes = isGuess ? [`Row ${header + 1} of ${file} is taken as the header.`] : [];
  return { rows, notes: [...notes, ...describeRepeats(file, rows)] };
}

/**
 * Returns a note for each student who has several rows in the table. Every row is graded, because
 * the instructor decides whether the first or the last submission counts.
 */
const describeRepeats = (file: string, rows: readonly StudentRow[]): string[] =>
  groups(rows, ({ student }) => student)
    .filter(([student, own]) => student !== '' && own.length > 1)
    .map(
      ([student, own]) =>
        `${student} has rows ${own.map(({ row }) => row).join(', ')} of ${file}; each is graded.`,
    );
