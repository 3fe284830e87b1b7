import { formatLineReference, type ImportedTrace } from '#coursework/lab-checker/trace';

// A verdict is plain text, which the command line prints too. Parsing the line references back out
// of that text ensures that every line that a sentence mentions becomes a link.

export interface Citation {
  /**
   * The offset in the text at which the line reference begins. `end` is where it ends, not counting
   * the file name that may follow.
   */
  readonly start: number;
  readonly end: number;
  /** The cited line's number, counted continuously through all of the imported files. */
  readonly line: number;
}

/**
 * Matches a line number of up to seven digits. No log has more lines than that, so a longer number
 * must be part of a quoted value.
 */
const NUMBER = '(\\d{1,7})\\b';

/**
 * Finds the references to log lines in a text, such as "line 12" or "lines 3, 7", as written by
 * `citeLines` and `formatLineReference`.
 */
export function findCitations(trace: ImportedTrace, text: string): Citation[] {
  const { unit, files } = trace;
  const pattern = new RegExp(`\\b${unit}s? ${NUMBER}|(?<=\\b${unit}s (?:\\d+, )+)${NUMBER}`, 'g');
  return [...text.matchAll(pattern)].flatMap((match): Citation[] => {
    const start = match.index;
    const number = Number(match[1] ?? match[2]);
    const line = files.length === 0 ? number : findLineInFiles(trace, number, text.slice(start));
    return line === undefined ? [] : [{ start, end: start + match[0].length, line }];
  });
}

/**
 * Converts a line number within one file to a number counted through all files, using the file name
 * in `reference`. Several files may match, because one name may be a prefix of another, and files
 * of different runs may share a name.
 */
function findLineInFiles(
  trace: ImportedTrace,
  number: number,
  reference: string,
): number | undefined {
  const lines = trace.files
    .toSorted((a, b) => b.name.length - a.name.length)
    .map(({ before }) => before + number)
    .filter((line) => reference.startsWith(formatLineReference(trace, line)));
  return lines.find((line) => findStepOnLine(trace, line) !== undefined) ?? lines[0];
}

/**
 * Returns the index of the step that a log line produced, or undefined if there is none. One line
 * may hold events of many slots, so a step in `slot` is preferred.
 */
export function findStepOnLine(
  { steps }: ImportedTrace,
  line: number,
  slot: number | null = null,
): number | undefined {
  const inSlot = steps.findIndex(
    (it) => it.line === line && (slot === null || (it.position ?? slot) === slot),
  );
  const index = inSlot >= 0 ? inSlot : steps.findIndex((it) => it.line === line);
  return index >= 0 ? index : undefined;
}

export const findStepsCitedIn = (
  trace: ImportedTrace,
  text: string,
  slot: number | null = null,
): number[] =>
  findCitations(trace, text).flatMap(({ line }) => findStepOnLine(trace, line, slot) ?? []);
