import { split } from '../../tables/text.ts';
import { refuse } from '../../tables/vote.ts';
import { type Entries, type Entry, readEntry } from './entry.ts';

// This file reads pasted tables without headings: a single row of entries, or one entry on each
// line.

/**
 * The separators between entries, in the order in which they are tried. The fourth is a comma
 * before a name such as `S2:`.
 */
const SEPARATORS = [/\t/, /\|/, /;/, /,(?= *(?:\p{L}+ ?\d+|\p{Lu}) ?:)/u, /,/];
const MAX_WORDS_IN_ENTRY = 10;
const FINAL_SEPARATOR =
  'The separator at the end is read as punctuation. If it stands for another acceptor, write none after it.';
const DASHES = 'Each dash is read as an acceptor with no vote. Use commas to separate entries.';
const FIRST_DASH =
  'The dash at the start is read as an acceptor with no vote. If it is a bullet, delete it.';

const isDash = (entry: Entry | undefined): boolean => /^\p{Pd}$/u.test(entry?.text ?? '');
const isBlank = (text: string): boolean => text.trim() === '';

/**
 * Reads entries that are separated only by spaces, taking as many words as possible for each.
 * Returns null if the text cannot be read that way.
 */
function readWords(text: string): Entry[] | null {
  const words = split(text.trim(), /\s+/);
  const entries: Entry[] = [];
  while (words.length > 0) {
    const readings = words
      .slice(0, MAX_WORDS_IN_ENTRY)
      .map((_, i) => readEntry(words.slice(0, i + 1).join(' ')));
    const last = readings
      .map(({ problem, isEmpty, form, label, text }) => {
        const hasClearEnd = !form || (form === 'fields' && (label || /[)}]$/.test(text)));
        return Boolean(!problem && !isEmpty && hasClearEnd);
      })
      .lastIndexOf(true);
    if (last < 0) return null;
    entries.push(readings[last] as Entry);
    words.splice(0, last + 1);
  }
  return entries;
}

function readSpacedRow(row: string): Entries {
  const entries = (!isBlank(row) && readWords(row)) || [readEntry(row)];
  const [first] = entries;
  if (first && isDash(first)) {
    const isOddOneOut = entries.some(({ vote, text }) => !vote && text !== first.text);
    const bullet = refuse('this may be a bullet; delete it, or write none for no vote');
    return isOddOneOut
      ? { entries: entries.with(0, { ...first, ...bullet }), notes: [] }
      : { entries, notes: [FIRST_DASH] };
  }
  const hasDashBetweenAll = entries.length === 5 && isDash(entries[1]) && isDash(entries[3]);
  return { entries, notes: hasDashBetweenAll ? [DASHES] : [] };
}

/**
 * Splits a cell into several entries if each of them names its acceptor. Otherwise the cell is
 * refused, because the extra text may be a bullet or an exam question's points.
 */
function splitCell(cell: Entry, separators: readonly RegExp[]): readonly Entry[] {
  const { entries } = readRow(cell.text, separators);
  if (entries.length === 1 || entries.every(({ label }) => label)) return entries;
  const problem = 'expected one acceptor; delete any other text, and use one kind of separator';
  return [{ ...cell, ...refuse(problem) }];
}

function readRow(row: string, separators: readonly RegExp[] = SEPARATORS): Entries {
  const [separator, ...weaker] = separators;
  if (!separator) return readSpacedRow(row);
  const cells = split(row, separator);
  if (cells.length === 1) return readRow(row, weaker);
  // A spreadsheet's row can end in an empty cell. Other empty cells, or quoted ones, show that it is one.
  const endsInPunctuation =
    /[,;] *$/.test(row) && cells.findIndex(isBlank) === cells.length - 1 && !/^"\(/.test(row);
  const kept = endsInPunctuation ? cells.slice(0, -1) : cells;
  const whole = kept.map(readEntry);
  // `- -` may be two acceptors, unless others are written like `1 x`.
  const hasPairs = whole.some(({ form, vote }) => form === 'bare pair' && vote);
  const entries = whole.flatMap((entry) =>
    entry.problem || (entry.form === 'bare pair' && !hasPairs && !entry.label)
      ? splitCell(entry, weaker)
      : entry,
  );
  return { entries, notes: endsInPunctuation ? [FINAL_SEPARATOR] : [] };
}

function readLine(line: string): readonly Entry[] {
  const whole = readEntry(line);
  if (!whole.problem) return [whole];
  const { entries } = readRow(line);
  if (entries.every(({ label }) => label)) return entries;
  return entries.some(({ problem }) => problem)
    ? [whole]
    : [{ ...whole, ...refuse('expected one acceptor on each line, or all on one line') }];
}

/**
 * Removes the list marker from each non-blank line. Returns null unless every line starts with a
 * bullet, or with its own number or letter.
 */
function stripMarkers(lines: readonly string[]): string[] | null {
  const items = lines
    .filter((line) => !isBlank(line))
    .map((line, i) => {
      const count = String.raw`\(?(?:${i + 1}|${String.fromCharCode(97 + (i % 26))})[.)]`;
      const marker = new RegExp(
        String.raw`^\s*(?:(?:[-–—*+]|${count})(?:\s+|$|(?=[(\p{L}]))|[•◦▪●‣·\uf0b7]\s*)`,
        'u',
      );
      return marker.test(line) ? line.replace(marker, '') : null;
    });
  return items.every((item) => item !== null) && !items.every(isBlank) ? items : null;
}

export function readList(lines: readonly string[]): Entries {
  const written = lines.filter((line) => !isBlank(line));
  const isOneRow = written.length === 1 && readEntry(written[0] as string).problem;
  // A line of tabs is an acceptor whose cells are empty.
  const filled = isOneRow ? written : lines.filter((line) => !isBlank(line) || line.includes('\t'));
  if (filled.length === 0) return { entries: [], notes: [] };
  if (filled.length === 1) return readRow((filled[0] as string).replace(/(?<=[:=]) *\t/g, ' '));
  const items = stripMarkers(filled);
  if (items) return { entries: items.flatMap(readLine), notes: [] };

  const entries = filled.flatMap(readLine);
  if (entries.every(({ label, problem }) => label && !problem)) return { entries, notes: [] };
  const isWrapped = filled.slice(0, -1).every((line) => /[,;] *$/.test(line));
  if (isWrapped && entries.some(({ problem }) => problem)) return readRow(filled.join(' '));
  if (entries.some(({ label }) => label))
    return { entries: entries.filter(({ text }) => text), notes: [] };

  // In a spreadsheet's column, an empty line is an empty cell. In a document, it is only space.
  const isSpaced = lines.every((line, i) => isBlank(line) || isBlank(lines[i + 1] ?? ''));
  const isUnclear = (i: number): boolean =>
    !filled.includes(lines[i] as string) &&
    (isSpaced || lines.slice(0, i).every(isBlank) || lines.slice(i).every(isBlank));
  const unclear = refuse('this line is empty; write none for no vote, or delete it');
  return {
    entries: lines.flatMap((line, i) =>
      isUnclear(i) ? [{ text: '', label: null, ...unclear }] : readLine(line),
    ),
    notes: [],
  };
}
