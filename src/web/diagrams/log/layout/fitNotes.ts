import { countLines, getTextWidth } from '../../textWidth';
import type { LogNote } from '../types';

/** A note is lighter than the text that the estimate is for. */
const NOTE_SHARE = 0.97;

const getWidth = (text: string): number => NOTE_SHARE * getTextWidth(text);

/** The fullest wording of each note that fits below the earlier ones. The list ends before the first note without room. */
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
  /** Set if they are wider than the log, and so take some of the line of the timeline's key. */
  readonly reach?: 'beside key' | 'over key' | undefined;
}

/** Between two notes, and for the chip that precedes one, in em. */
const NOTE_GAP = 0.8;
const CHIP_WIDTH = 3.5;

/**
 * The notes for the line under the panels. They are shortened before they displace the timeline's key.
 * @param neededCount so many are shown even then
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
