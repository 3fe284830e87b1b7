import { sum } from 'd3-array';
import type { LineValue } from '#engine/session/views/lineValues';
import type { StepLine } from '#engine/session/views/roleStep';
import { clamp, type Size } from '#lib/geometry';
import { getTextWidth } from '../../../diagrams/textWidth.ts';
import { foldHandlersThatRan, foldLines, type ShownLine } from './foldLines.ts';

/**
 * The width of one character of pseudo-code. All lengths in this file are in em of the Inspector's
 * text, and must match codeListing.css and roleStep.css.
 */
const CHARACTER_WIDTH = 0.53;
const ROW_HEIGHT = 1.25;
const INDENT_CHARACTERS = 2;
const MARGINS = { code: 2.2, data: 4 };
/**
 * The height of the Inspector's parts other than the pseudo-code: its top bar, the role buttons,
 * the cause, and the line below the code. It is `fixed` em plus a `share` of the Inspector's
 * height, because the gaps grow with that height.
 */
const AROUND_CODE = { fixed: 5.5, share: 0.22 };
/**
 * The part of `AROUND_CODE` that is above the pseudo-code. The lines that ran may push the part
 * below the code out of view.
 */
const ABOVE_CODE = { fixed: 4.2, share: 0.15 };
const VALUE_WIDTHS = { gap: 0.6, chip: 3, verdict: 1.2 };
/**
 * The gaps between lines of pseudo-code, in em. If the gap would fall below `least`, some lines of
 * the handler that ran are hidden instead. Other handlers are shown only if the gap can be at least
 * `usual`.
 */
const LINE_GAPS = { least: 0.18, usual: 0.45, most: 0.72 };

interface FittedCode {
  readonly lines: readonly ShownLine[];
  readonly lineGap: number;
  /** The space that remains below the pseudo-code, in addition to the reserved `dataHeight`. */
  readonly spareRoom: Size;
}

/**
 * Chooses which lines of pseudo-code to show, and the gap between them, so that they fit in the
 * Inspector.
 * @param notesHeight the height that a selected message or a warning takes above the code, in em
 * @param dataHeight the height to leave free below the code, in em
 */
export function fitCode(
  lines: readonly StepLine[],
  inspector: Size,
  notesHeight: number,
  dataHeight: number,
): FittedCode {
  function countRows({ text, indent, value, isFolded }: ShownLine): number {
    if (isFolded) return 1;
    const room = inspector.width - MARGINS.code - indent * INDENT_CHARACTERS * CHARACTER_WIDTH;
    const width = text.length * CHARACTER_WIDTH + (value ? measureValue(value) : 0);
    return Math.max(1, Math.ceil(width / room));
  }
  const room =
    inspector.height * (1 - AROUND_CODE.share) - AROUND_CODE.fixed - notesHeight - dataHeight;
  const visibleHeight = inspector.height * (1 - ABOVE_CODE.share) - ABOVE_CODE.fixed - notesHeight;
  const shown = foldLines(
    foldHandlersThatRan(lines, visibleHeight, (line) => countRows(line) * ROW_HEIGHT),
    room,
    (line) => countRows(line) * ROW_HEIGHT + LINE_GAPS.least,
    LINE_GAPS.usual - LINE_GAPS.least,
  );
  const spareHeight = room - sum(shown, countRows) * ROW_HEIGHT;
  // The listing's own padding takes one more gap.
  const gapCount = shown.length + 1;
  const lineGap = clamp(spareHeight / gapCount, 0, LINE_GAPS.most);
  const spareRoom = {
    width: inspector.width - MARGINS.data,
    height: spareHeight - gapCount * lineGap,
  };
  return { lines: shown, lineGap, spareRoom };
}

function measureValue({ text, value, holds }: LineValue): number {
  const chip = value === undefined ? 0 : VALUE_WIDTHS.chip;
  const verdict = holds === undefined ? 0 : VALUE_WIDTHS.verdict;
  return VALUE_WIDTHS.gap + getTextWidth(text) + chip + verdict;
}
