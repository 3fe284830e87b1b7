import { type ScaleBand, scaleBand } from 'd3-scale';
import type { ColumnsModel } from '../../types/columns.ts';
import { LINE_HEIGHT } from '../geometry/geometry.ts';
import { BAR_HEIGHT, MARK_HEIGHT, PANEL_GAP, TALLY_HEIGHT, TEXT_OFFSET } from './columnRows.ts';

/**
 * The minimum distance between lanes, in em, at which a column's boxes on neighbouring lanes do not
 * touch.
 */
const MIN_GAP = 1.9;
const MAX_GAP = 8;

/**
 * One option for the heights reserved for text above the first lane and below the last, in em. The
 * option is used only if the lanes stay at least `gap` apart.
 */
interface Margins {
  readonly top: number;
  readonly bottom: number;
  readonly markHeight: number;
  readonly gap: number;
}

/**
 * Positions the lanes of a column view (*Ballots* or *Instances*) that has no log beside it to
 * share its rows with. As the height shrinks, it first gives up padding, then the vote counts and
 * the legend, then the headings' extra rows, and last the row that tracks Min.
 */
export function createColumnLaneScale(
  lanes: readonly number[],
  height: number,
  model: ColumnsModel | null,
): ScaleBand<number> {
  const bar = BAR_HEIGHT + PANEL_GAP;
  const head = (model?.headingRows ?? 2) * LINE_HEIGHT + (model?.namesSlots ? bar : 0);
  const foot = LINE_HEIGHT + (model?.row ? bar : 0);
  const fullFoot = foot + TALLY_HEIGHT + LINE_HEIGHT;
  const tight = { markHeight: MARK_HEIGHT.least, gap: MIN_GAP };
  const leastMargins: Margins = { ...tight, top: LINE_HEIGHT, bottom: LINE_HEIGHT };
  const choices: readonly Margins[] = [
    { top: head + 2, bottom: fullFoot + 0.9, markHeight: MARK_HEIGHT.most, gap: 4.6 },
    { top: head + 1.2, bottom: fullFoot + 0.4, markHeight: MARK_HEIGHT.twoLines, gap: 3.2 },
    { top: head + 0.4, bottom: fullFoot, markHeight: MARK_HEIGHT.oneLine, gap: 2.4 },
    { ...tight, top: head + 0.3, bottom: foot + LINE_HEIGHT + 0.3 },
    { ...tight, top: 2 * LINE_HEIGHT + 0.3, bottom: foot + LINE_HEIGHT + 0.3 },
    { ...tight, top: 2 * LINE_HEIGHT, bottom: foot },
    { ...tight, top: LINE_HEIGHT, bottom: foot },
  ];
  const getGap = ({ top, bottom, markHeight }: Margins): number =>
    (height - top - bottom - markHeight - 2 * TEXT_OFFSET) / Math.max(1, lanes.length - 1);
  const chosen = choices.find((one) => getGap(one) >= one.gap) ?? leastMargins;
  const gap = Math.max(1, Math.min(MAX_GAP, getGap(chosen)));
  const middle = (chosen.top + height - chosen.bottom) / 2;
  const half = (gap * lanes.length) / 2;
  return scaleBand(lanes, [middle - half, middle + half]);
}
