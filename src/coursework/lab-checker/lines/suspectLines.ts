import { isClientName } from '../properties/clientHistory.ts';
import { splitLines } from './logEntries.ts';
import { isWellBracketed } from './printedStruct.ts';

/**
 * Matches one piece of a printed message: a bracket, a comma or an arrow, and the text up to the
 * next such character.
 */
const PIECE = /[()[\]{},>][^()[\]{},>]*/g;
const MAX_PIECE_LENGTH = 100;
/**
 * Limits the search for a debug print that was inserted into a log line. The line is split into
 * pieces at brackets, commas and arrows. Of the pieces that occur on no other line, this many are
 * tried as the print's start, and as many as its end.
 */
const MAX_PIECES = 5;
const REPEATED = 0;

/**
 * Maps a text to the number of the only line on which it occurs, or to {@link REPEATED} if it
 * occurs on several.
 */
type Occurrences = Map<string, number>;

function add(found: Occurrences, text: string, line: number): void {
  const known = found.get(text);
  if (known === undefined) found.set(text, line);
  else if (known !== line && known !== REPEATED) found.set(text, REPEATED);
}

/**
 * Returns the numbers of the DSLabs log lines into which a debug print seems to have been inserted.
 * Comparing a send with its receipt cannot find these if the message was lost. Instead, a message
 * between servers is suspect if it consists of text that recurs on other lines, plus an insertion
 * that occurs nowhere else. Numbers are ignored, because new ones appear all the time.
 */
export function findSuspectLines(text: string): number[] {
  const shapes: Occurrences = new Map();
  const pieces: Occurrences = new Map();
  let [line, previous, shape] = [0, '', ''];
  for (const content of splitLines(text)) {
    line++;
    const start = content.indexOf('(', content.indexOf('Message'));
    if (start < 0 || !content.includes(' -> ')) continue;
    const message = content.slice(start);
    if (message !== previous) shape = message.replace(/\d+/g, '0');
    previous = message;
    add(shapes, shape, line);
  }
  for (const [shape, at] of shapes) for (const it of shape.match(PIECE) ?? []) add(pieces, it, at);
  return [...shapes].flatMap(([shape, at]) => {
    if (at === REPEATED || isClientName(shape.slice(0, shape.indexOf(', ')))) return [];
    const unique = [...shape.matchAll(PIECE)].filter(([piece]) => pieces.get(piece) === at);
    const [starts, ends] = [unique.slice(0, MAX_PIECES), unique.slice(-MAX_PIECES)].map((some) =>
      some.flatMap(listCuts),
    ) as [Cut[], Cut[]];
    const isPrint = (start: Cut, end: Cut) =>
      start.index < end.index &&
      pieces.get(start.before + end.after) === REPEATED &&
      isWellBracketed(shape.slice(start.index, end.index));
    return starts.some((start) => ends.some((end) => isPrint(start, end))) ? at : [];
  });
}

/**
 * A position in a line at which an inserted debug print may start or end. `before` and `after` are
 * the two parts of the piece of text that it splits.
 */
interface Cut {
  readonly index: number;
  readonly before: string;
  readonly after: string;
}

const listCuts = ({ 0: piece, index }: RegExpExecArray): Cut[] =>
  Array.from({ length: piece.length > MAX_PIECE_LENGTH ? 0 : piece.length }, (_, i) => ({
    index: index + i + 1,
    before: piece.slice(0, i + 1),
    after: piece.slice(i + 1),
  }));
