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
