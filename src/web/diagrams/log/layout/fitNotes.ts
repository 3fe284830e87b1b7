import { countLines, getTextWidth } from '../../textWidth.ts';
import type { LogNote } from '../types.ts';

/** The factor that corrects the estimated width of a note, whose type is lighter. */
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
  /** Set if the notes are wider than the log, and so reach beside or over the timeline's legend. */
  readonly reach?: 'beside key' | 'over key' | undefined;
}

/** The gap between two notes, in em. */
const NOTE_GAP = 0.8;
const CHIP_WIDTH = 3.5;

/**
 * Fits the log's notes on the line under the panels, which they share with the timeline's legend.
 * The first `neededCount` are shown even if, once shortened, they cover the legend.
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
