import { countLines, getTextWidth } from '../../textWidth.ts';
import type { LogNote } from '../types.ts';

/**
 * The factor that corrects the estimated width of an explanatory note under the log, which is set
 * in a lighter font weight.
 */
const NOTE_SHARE = 0.97;

const getWidth = (text: string): number => NOTE_SHARE * getTextWidth(text);

/**
 * Returns the texts of the log's notes that fit into `lineCount` lines, using a note's short
 * wording if its full one does not fit. The list stops at the first note that does not fit at all.
 */
export function fitNotes(
  notes: readonly LogNote[],
  width: number,
  lineCount: number,
): readonly string[] {
  const measure = (text: string): number =>
    countLines(text.split(' ').map(getWidth), width, getWidth(' '));
  const texts: string[] = [];
  let linesLeft = lineCount;
  for (const { text, briefText = text } of notes) {
    const fitting = [text, briefText].find((one) => measure(one) <= linesLeft);
    if (fitting === undefined) break;
    texts.push(fitting);
    linesLeft -= measure(fitting);
  }
  return texts;
}

export interface FittedNotes {
  readonly texts: readonly string[];
  /**
   * Set if the notes under the log are wider than the log and extend under the timeline. It says
   * whether they still fit beside the timeline's legend ("key"), or cover it.
   */
  readonly reach?: 'beside key' | 'over key' | undefined;
}

/** The gap between two explanatory notes under the log, in em. */
const NOTE_GAP = 0.8;
const CHIP_WIDTH = 3.5;

/**
 * Chooses the full or short wording of the notes under the log, so that they fit on the one line
 * that they share with the timeline's legend. The first `neededCount` notes are always shown, even
 * if their short wordings cover the legend.
 */
export function fitNotesOnLine(
  notes: readonly LogNote[],
  logWidth: number,
  widthBesideKey: number,
  neededCount: number,
): FittedNotes {
  const measure = (texts: readonly string[]): number =>
    texts.reduce(
      (sum, text, i) => sum + getWidth(text) + (notes[i]?.value ? CHIP_WIDTH : 0) + NOTE_GAP,
      -NOTE_GAP,
    );
  const whole = notes.map(({ text }) => text);
  const brief = notes.map(({ text, briefText = text }) => briefText);
  const needed = brief.slice(0, neededCount);
  const besideKey = Math.max(logWidth, widthBesideKey);
  const texts = [whole, whole.slice(0, neededCount), needed].find(
    (one) => measure(one) <= besideKey,
  );
  if (!texts) return { texts: needed, reach: 'over key' };
  return { texts, reach: measure(texts) > logWidth ? 'beside key' : undefined };
}
