import { isClientName } from '../properties/clientHistory.ts';
import { splitLines } from './logEntries.ts';
import { isWellBracketed } from './printedStruct.ts';

/** A bracket, comma or arrow, and the text up to the next. */
const PIECE = /[()[\]{},>][^()[\]{},>]*/g;
const MAX_PIECE_LENGTH = 100;
/** How many of a line's unique pieces are tried as the start of a print, and as its end. */
const MAX_PIECES = 5;
const REPEATED = 0;

/** The only line on which each text occurs, or {@link REPEATED}. */
type Occurrences = Map<string, number>;

function add(found: Occurrences, text: string, line: number): void {
  const known = found.get(text);
  if (known === undefined) found.set(text, line);
  else if (known !== line && known !== REPEATED) found.set(text, REPEATED);
}

/**
 * A DSLabs message that was lost has no receipt to compare with. Returns the lines of messages
 * between servers in which text that occurs nowhere else seems to be inserted into text that recurs.
 * Numbers do not count, because new ones appear all the time.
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

/** A place in a line, and the parts of its piece on either side. */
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
