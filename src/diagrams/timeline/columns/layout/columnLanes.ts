import { max } from 'd3-array';
import { type ScaleBand, scaleBand } from 'd3-scale';
import { LINE_HEIGHT } from '../../layout/geometry';
import type { Column, ColumnsModel } from '../types';
import { FOOTER_ROOM, HEADING_ROOM, TALLY_ROOM } from './layoutColumns';

/** Marks on lanes that are closer together than this would touch. In em. */
const MIN_GAP = 1.9;
/** Tallies get a row only if the lanes stay this far apart. */
const GOOD_GAP = 2.4;
const MAX_GAP = 8;
const TOP_PADDING = 0.3;

/**
 * The lanes of a picture that has only columns, and no log to share its rows with. A low picture
 * first gives up its tallies and its key, then the second row of its headings, and then its value row.
 * @param mayAbbreviate keeps room for the brief headings, so that the lanes stay when those come in
 */
export function createColumnLaneScale(
  lanes: readonly number[],
  height: number,
  model: ColumnsModel | undefined,
  mayAbbreviate: boolean,
): ScaleBand<number> {
  const countRows = ({ heading, brief }: Column): number =>
    (mayAbbreviate && brief ? brief.heading : heading).length;
  const headingRows = Math.max(2, max(model?.columns ?? [], countRows) ?? 0);
  const fullTop = HEADING_ROOM + (headingRows - 2) * LINE_HEIGHT + TOP_PADDING;
  const lowTop = fullTop - LINE_HEIGHT - TOP_PADDING;
  const withRow = FOOTER_ROOM + (model?.row ? LINE_HEIGHT : 0);
  const leastMargins = { top: lowTop, bottom: FOOTER_ROOM };
  const margins = [
    { top: fullTop, bottom: withRow + LINE_HEIGHT },
    { top: fullTop - TOP_PADDING, bottom: withRow },
    { top: lowTop, bottom: withRow },
  ];
  const gaps = Math.max(1, lanes.length - 1);
  const getGap = ({ top, bottom }: typeof leastMargins): number => (height - top - bottom) / gaps;
  const withTallies = { top: fullTop, bottom: withRow + LINE_HEIGHT + TALLY_ROOM };
  const hasTallies = model?.columns.some(({ tally }) => tally) && getGap(withTallies) >= GOOD_GAP;
  const chosen = hasTallies
    ? withTallies
    : (margins.find((one) => getGap(one) >= MIN_GAP) ?? leastMargins);
  const gap = Math.max(1, Math.min(MAX_GAP, getGap(chosen)));
  const middle = (chosen.top + height - chosen.bottom) / 2;
  const half = (gap * lanes.length) / 2;
  return scaleBand(lanes, [middle - half, middle + half]);
}
