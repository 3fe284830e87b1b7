import { BORDER, MAX_TITLE_LINES, TITLE, UNDERLINE } from '../../tables/layout.ts';
import { cleanText, split, stripBars, unwrap } from '../../tables/text.ts';
import { findField } from '../../tables/vote.ts';
import { type Entries, isObviousName, readEntry } from './entry.ts';
import { readGrid } from './grid.ts';
import { readList } from './list.ts';

/** Removes the brackets or quotes around a whole list, and a name such as `votes =` before them. */
function unwrapList(text: string): string {
  const bare = text.trim().replace(/^\p{L}{2,} ?[:=] ?(?=[[{])|[.;]$/gu, '');
  const inside = unwrap(bare) ?? /^(["'])([^"']*)\1$/.exec(bare)?.[2] ?? '';
  const parts = split(inside, /[,;\n]/);
  return parts.length > 2 ? inside.trim() : text;
}

const findTop = (lines: readonly string[]): number => lines.findIndex((line) => line.trim() !== '');

function removeRules(allLines: readonly string[]): string[] {
  const lines = allLines.filter((line) => !BORDER.test(line));
  const top = findTop(lines);
  const heading = lines[top] ?? '';
  const isUnderlined =
    UNDERLINE.test(lines[top + 1] ?? '') && (heading.includes('|') || readEntry(heading).problem);
  // Markdown needs a heading, so a table without one has an empty row there.
  return isUnderlined
    ? lines.filter((_, i) => i !== top + 1 && (i !== top || /[^ |]/.test(heading)))
    : lines;
}

function readLayout(allLines: readonly string[]): Entries | string {
  const lines = removeRules(allLines);
  const grid = readGrid(lines);
  if (grid) return typeof grid === 'string' ? grid : { entries: grid, notes: [] };
  const rows = lines.map(stripBars);
  const top = findTop(rows);
  const hasHeading = rows.length > 1 && findField(rows[top]?.trim() ?? '') === 'vote';
  return readList(hasHeading ? rows.slice(top + 1) : rows);
}

/** Removes the empty cells and separators at the end of a line. */
const trimCells = (line: string): string => line.replace(/[\s,;]+$/, '').trim();

/** Returns the number of title lines that come before the table itself in a pasted text. */
function countTitleLines(lines: readonly string[]): number {
  const top = findTop(lines);
  const first = trimCells(lines[top] ?? '');
  // Above a table with headings, any line with one cell is a title.
  for (const [i, line] of lines.map(trimCells).entries()) {
    if (i > top + MAX_TITLE_LINES) break;
    if (line && Array.isArray(readGrid(removeRules(lines.slice(i))))) return i > top ? i : 0;
    if (/[\t|;,(]/.test(line) || readEntry(line).vote) break;
  }
  if (!TITLE.test(first) || isObviousName(first.slice(0, -1))) return 0;
  return Math.max(
    0,
    lines.findIndex((line, i) => i > top && /[^ ]/.test(line)),
  );
}

/**
 * Detects the layout of a pasted table, and reads its entries. If the layout is invalid, it returns
 * an error message instead.
 */
export function findEntries(text: string): Entries | string {
  // The last line's ending starts no further line.
  const lines = split(unwrapList(cleanText(text)).replace(/\n *$/, ''), /\n/);
  const start = countTitleLines(lines);
  const found = readLayout(lines.slice(start));
  if (typeof found === 'string' || start === 0) return found;
  const title = lines.slice(0, start).map(trimCells).filter(Boolean).join(' ');
  return { ...found, notes: [`“${title}” is read as a title.`, ...found.notes] };
}
