import { basename } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { formatActionCount } from '#engine/scenario/exercise/attempt';
import type { Grade } from '#engine/scenario/exercise/gradeRun';
import { escapeControls } from './escapeControls.ts';
import { isLink, type SubmissionSource } from './submissions/findSubmissions.ts';
import { IDENTITY_KEYS } from './submissions/identity.ts';

export type GradeLine = SubmissionSource & Grade;

/**
 * Shortens a submission's name for printing if it is a long link. The end is kept, because all
 * links begin alike and differ in the checksum at their end.
 */
const shortenLink = (file: string): string =>
  isLink(file) && file.length > 60 ? `${file.slice(0, 40)}…${file.slice(-12)}` : file;

export function formatTextLine(line: GradeLine): string {
  const { file, row, student } = line;
  const place = row === undefined ? shortenLink(file) : `${file}:${row}`;
  const isInPath = row === undefined && basename(file).includes(basename(student ?? ''));
  const name = student && !isInPath ? `${place} ${student}` : place;
  if (line.verdict !== 'solved') return `${line.verdict}  ${name}  ${line.message}`;
  const par = line.par === undefined ? '' : `, par ${line.par}`;
  return `solved  ${name}  ${formatActionCount(line.actions)}${par}`;
}

const COLUMNS = ['student', 'verdict', 'actions', 'par', 'message', 'file', 'row'];

/**
 * Formats the grades as CSV: a header, and then one row for each grade. The header starts with a
 * byte-order mark, because Excel garbles accented names without one.
 */
export function formatCsv(lines: readonly GradeLine[]): string[] {
  const hasIdentities = lines.some((line) => IDENTITY_KEYS.some((key) => line[key]));
  const columns = hasIdentities ? [...COLUMNS, ...IDENTITY_KEYS] : COLUMNS;
  return [
    `\ufeff${columns.join(',')}`,
    ...lines.map((line) => escapeControls(formatCsvLine(line, columns))),
  ];
}

/**
 * Formats one grade as a CSV row. A cell that a spreadsheet would run as a formula is escaped with
 * a leading apostrophe.
 */
function formatCsvLine(line: GradeLine, columns: string[]): string {
  const isNamedByFile = line.row === undefined && !isLink(line.file);
  const student = line.student ?? (isNamedByFile ? basename(line.file) : '');
  return stringify([{ ...line, student }], {
    ...{ columns, eof: false, escape_formulas: true, quoted_string: true },
    cast: { string: (text) => escapeControls(text).trimStart() },
  });
}

/** Whether a text begins like the output of `grade`, in any format. */
export const isGradeReport = (text: string): boolean =>
  /^(student[,;]verdict[,;]|\{"file":.*"verdict":|(solved|not solved|invalid) {2})/.test(text);

export function formatTotal(verdicts: readonly Grade['verdict'][]): string {
  const counts = ['solved', 'not solved', 'invalid'].map(
    (verdict) => `${verdicts.filter((other) => other === verdict).length} ${verdict}`,
  );
  return `${verdicts.length} submission${verdicts.length === 1 ? '' : 's'}: ${counts.join(', ')}`;
}
