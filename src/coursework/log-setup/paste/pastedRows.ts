/* Splits a pasted log into rows of cells, and leaves out its title and its rules. */

import { pairs } from 'd3-array';
import {
  BORDER,
  findSeparator,
  MAX_TITLE_LINES,
  type Row,
  splitCellsAt,
  TITLE,
  UNDERLINE,
} from '../../tables/layout.ts';
import { stripBars } from '../../tables/text.ts';
import {
  isCorner,
  isCounting,
  isServerName,
  looksLikeHeading,
  MARKED_NAME,
  PasteError,
  SERVER_NAME,
} from './labels.ts';
import { checkNeighbours, isLoneBallot, splitHeading, splitSpacedLines } from './spacedLines.ts';

export interface PastedRows {
  readonly title: string | null;
  /** The cells of each line, including any heading and names. An empty line has no cells. */
  readonly rows: readonly Row[];
  /** Whether only spaces separate the cells. */
  readonly isSpaced: boolean;
}

const BEGINS_WITH_SERVER = new RegExp(String.raw`^[\s|,;"]*${SERVER_NAME}`, 'u');
const BEGINS_WITH_NAME = new RegExp(String.raw`^[\s|,;"]*${MARKED_NAME}`, 'u');
const NAME_AND_CELL = new RegExp(`^(${MARKED_NAME}|${SERVER_NAME}(?= )) *(.*)$`, 'u');
const NAME_ALONE = new RegExp(`^(?:${MARKED_NAME}|${SERVER_NAME})$`, 'u');
const BULLET = new RegExp(String.raw`^ *[-*•](?=\s+(?:${MARKED_NAME}|${SERVER_NAME}))\s+`, 'u');
const NAME_AND_REMARK = new RegExp(String.raw`${SERVER_NAME} \(\p{L}{2,}\)`, 'u');
const NAME_AND_EQUALS = new RegExp(`^( *${SERVER_NAME}) = `, 'u');

const isBlank = (line: string): boolean => /^ *$/.test(line);

const unquote = (cell: string): string =>
  /^"(?:[^"]|"")*"$/.test(cell) ? cell.slice(1, -1).replaceAll('""', '"').trim() : cell;

/** Splits one line without regard to the others, which is enough to recognize a heading. */
function splitAlone(line: string): Row {
  const separator = findSeparator(line);
  return separator ? splitCellsAt(line, separator).map(unquote) : splitHeading(line);
}

/** Removes the lines that are only drawn, and Markdown's heading if it is empty. */
function removeRules(allLines: readonly string[]): string[] {
  const lines = allLines.filter((line) => !BORDER.test(line));
  // A line such as `| - | - |` or `--- ---` can also be a server that holds nothing.
  const isRule = (line = '', i = 0): boolean =>
    UNDERLINE.test(line) &&
    (/[+=:]|--\||^ *-+ *$/.test(line) ||
      (/-\||\|.*---/.test(line) && !lines[i - 2]?.includes('|')) ||
      looksLikeHeading(splitAlone(stripBars(lines[i - 1] ?? ''))));
  return lines.filter(
    (line, i) =>
      !isRule(line, i) &&
      !(/^[ |]*\|$/.test(line) && isRule(lines[i + 1], i + 1) && !lines[i - 1]?.includes('|')),
  );
}

/** Returns the number of lines that come before the table itself. */
function countTitleLines(lines: readonly string[]): number {
  const hasServers = lines.some((line) => BEGINS_WITH_SERVER.test(line));
  const isNamed = (line = ''): boolean =>
    hasServers ? BEGINS_WITH_SERVER.test(line) : BEGINS_WITH_NAME.test(line) && !TITLE.test(line);
  const top = lines.findIndex((line, i) => {
    const cells = splitAlone(line);
    if (isNamed(line) || (isCorner(cells[0] ?? '') && looksLikeHeading(cells))) return true;
    return looksLikeHeading(cells) && (cells[0] === '' || isNamed(lines[i + 1]));
  });
  if (top < 0)
    return TITLE.test(lines[0]?.replace(/[\s,;]+$/, '') ?? '')
      ? Math.max(
          0,
          lines.findIndex((line, i) => i > 0 && !isBlank(line)),
        )
      : 0;
  const separator = findSeparator(lines[top] as string);
  const above = lines.slice(0, top).filter((line) => /[^\s,;|]/.test(line));
  const isTitle = (line: string): boolean =>
    !separator || splitCellsAt(line, separator).filter(Boolean).length < 2;
  if (above.length > MAX_TITLE_LINES) return 0;
  const firstRow = above.find((line) => !isTitle(line));
  return firstRow === undefined ? top : lines.indexOf(firstRow);
}

/** Splits a line at its strongest separator, and a name such as `S1:` from the cell after it. */
function splitLine(line: string, hasNumberedNames: boolean): Row {
  if (isBlank(line)) return [];
  const separator = findSeparator(line) ?? /\t/;
  const [first = '', ...others] = splitCellsAt(line, separator).map(unquote);
  const [, name, rest = ''] = NAME_AND_CELL.exec(first) ?? [];
  const isName = name && (hasNumberedNames || !/^\d/.test(name));
  // In `S1: , red`, the name is followed by a hole.
  const hasCell = rest !== '' || /^[^,;]*: +[,;]/.test(line);
  const cells = isName && hasCell ? [name, rest, ...others] : [first, ...others];
  if (separator.source !== ',') return cells;
  // A comma before a ballot, as in `A, 1.2`, separates no cells.
  const takesBallot = (i: number): boolean =>
    isLoneBallot(cells[i + 1] ?? '') &&
    Boolean(cells[i]) &&
    !(i === 0 && (isName || isServerName(first)));
  return cells.flatMap((cell, i) =>
    takesBallot(i - 1) ? [] : takesBallot(i) ? `${cell}, ${cells[i + 1]}` : cell,
  );
}

/**
 * Refuses a row such as `S2: | blue` beside `S1: red | blue`. The separator after its name could
 * end the name, or an empty first slot.
 */
function checkFirstSlots(lines: readonly string[], rows: readonly Row[]): void {
  const named = lines.flatMap((line, i) => {
    const [separator, row = []] = [findSeparator(line), rows[i]];
    if (!separator || !NAME_ALONE.test(row[0] ?? '') || looksLikeHeading(row)) return [];
    const parts = splitCellsAt(line, separator).map(unquote);
    const mayHaveHole = parts[0] === row[0] && parts[1] === row[1] && row.slice(1).some(Boolean);
    return { line, separator, mayHaveHole, hasCellAtName: parts[0] !== row[0] };
  });
  const unclear = named.find(
    ({ separator, mayHaveHole }) =>
      mayHaveHole && named.some((it) => it.hasCellAtName && it.separator === separator),
  );
  if (unclear)
    throw new PasteError(
      `The row “${unclear.line.trim().replace(/\s+/g, ' ')}” could begin with a hole. Write _ for the hole, or delete the separator after the name.`,
    );
}

/**
 * Removes the bars at the edges of a table. In a table without such edges, a bar at the start of a
 * line follows a hole, so the lines are judged together.
 */
function removeEdges(lines: readonly string[]): readonly string[] {
  const barred = lines.filter((line) => line.includes('|'));
  const hasEdges =
    barred.every((line) => /^ *\|/.test(line)) && barred.some((line) => /\| *$/.test(line));
  return hasEdges ? lines.map((line) => line.replace(/^ *\||\| *$/g, '')) : lines;
}

function splitSeparatedLines(lines: readonly string[]): Row[] {
  const written = lines.filter((line) => !isBlank(line));
  // The numbers in `1: red, 2: blue` are ballots, unless they count the rows.
  const numbers = written.flatMap((line) => /^ *(\d+):(?!.*\d: )/.exec(line)?.[1] ?? []);
  const rows = lines.map((line) => splitLine(line, numbers.length > 1 && isCounting(numbers)));
  checkFirstSlots(lines, rows);
  if (looksLikeHeading(rows[0] ?? [])) return rows;
  const firsts = rows.flatMap(([first]) => first ?? []);
  const isName = (cell: string): boolean =>
    isServerName(cell) || cell.endsWith(':') || (firsts.length > 2 && isCounting(firsts));
  for (const [i, row] of rows.entries())
    if (findSeparator(lines[i] as string)?.source === ',')
      for (const [a, b] of pairs(row.slice(Number(isName(row[0] ?? '')))))
        checkNeighbours(a, b, ', ');
  return rows;
}

/**
 * Splits a pasted text, which has been cleaned, into rows of cells.
 * @throws PasteError if the text can be split in two reasonable ways
 */
export function splitPastedRows(text: string): PastedRows {
  const all = removeRules(text.replace(/(?<![\n ])[\n ]*$/, '').split('\n')).map((line) =>
    line.replace(BULLET, '').replace(NAME_AND_EQUALS, '$1: '),
  );
  const start = countTitleLines(all.map(stripBars));
  const title = all
    .slice(0, start)
    .map((line) =>
      stripBars(line)
        .replace(/[\s,;|]+$/, '')
        .trim(),
    )
    .filter(Boolean)
    .join(' ');
  const lines = all.slice(start);
  const [remark] = NAME_AND_REMARK.exec(lines.join('\n')) ?? [];
  if (remark)
    throw new PasteError(
      `In “${remark}”, the word in brackets could be a remark or a value. Delete the word or its brackets.`,
    );
  const isSpaced = !lines.some((line) => findSeparator(line));
  const rows = isSpaced ? splitSpacedLines(lines) : splitSeparatedLines(removeEdges(lines));
  return { title: title || null, rows, isSpaced };
}
