import { formatLineReference, type ImportedTrace } from '#coursework/lab-checker/trace';

// A verdict is plain text, which the command prints too. Reading its citations back means that no
// sentence can name a line without the page leading to it.

export interface Citation {
  /** Where it begins and ends in the text, without the name of its file. */
  readonly start: number;
  readonly end: number;
  /** The line counted through all files. */
  readonly line: number;
}

/** No log has more lines, so a longer number is part of a quoted value. */
const NUMBER = '(\\d{1,7})\\b';

/** Finds what `citeLines` and `formatLineReference` have written. */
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

/** One file's name may begin with another's, and the files of different runs may share a name. */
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

/** One line may hold the events of many slots, so this prefers the given one. */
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
