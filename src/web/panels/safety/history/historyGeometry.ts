import { max, sort, sum } from 'd3-array';
import type { CallView } from '#engine/session/views/linearizabilityView';
import type { Box, Point, Size } from '#lib/geometry';
import type { Address } from '#simulator/address';
import { getMonospaceWidth, getTextWidth } from '../../../diagrams/textWidth.ts';
import type { CallBarLayout, HistorySpacing } from './historyLayout.ts';
import { wrapLabel } from './wrapLabel.ts';

/**
 * Maps positions along the time axis to coordinates in the diagram of client calls. Sizes are in
 * pixels at scale 1.
 */
export interface HistoryGeometry extends HistorySpacing {
  /** The size of the area with the clients' names, which stays fixed while the calls scroll. */
  readonly names: Size;
  /**
   * `lanesStart` and `lanesEnd` are where the clients' rows or columns begin and end, measured at
   * right angles to the time axis. The time labels come before `lanesStart`.
   */
  readonly lanesStart: number;
  readonly lanesEnd: number;
  toPoint(along: number, across: number): Point;
  placeName(lane: number): Point;
  placeTick(position: number): Point;
  placeBar(bar: CallBarLayout): Box;
  placeLabel(bar: CallBarLayout): readonly LabelLine[];
  /**
   * Returns the position of the line along a client's row or column, measured at right angles to
   * the time axis. `getMarkerLine` does the same for that client's numbered markers.
   */
  getLaneLine(lane: number): number;
  getMarkerLine(lane: number): number;
}

/** One line of a call's label, and where its baseline starts. */
interface LabelLine extends Point {
  readonly text: string;
}

export const FONT_SIZE = 12;
export const BAR_THICKNESS = 22;
/**
 * The distance from the top of a call's bar to the baseline of its label, in pixels.
 * `TEXT_BASELINE` is that distance for a plain line of text.
 */
const BAR_BASELINE = 15;
export const TEXT_BASELINE = 11;
const TEXT_HEIGHT = 16;
const PADDING = 8;
const AXIS_GAP = 6;
/**
 * The width to leave after the last column, in pixels, for the outline around a call that cannot be
 * linearized.
 */
const BAR_OUTLINE = 4;

/** Returns the width of the marker that shows a call's number in the linearization, in pixels. */
export const getMarkerWidth = (number: number): number =>
  Math.max(17, getTextWidth(String(number)) * FONT_SIZE + 9);

const getLabelWidth = ({ label }: CallView): number => getMonospaceWidth(label) * FONT_SIZE;

const ROWS = { height: 42, lowHeight: 34, maxTallCount: 4, minNameWidth: 30, markerOffset: 25 };

/**
 * Creates the geometry of a call history in which time runs to the right and each client has a row.
 */
export function createRowGeometry(names: readonly string[]): HistoryGeometry {
  const laneHeight = names.length > ROWS.maxTallCount ? ROWS.lowHeight : ROWS.height;
  const getTop = (lane: number): number => TEXT_HEIGHT + lane * laneHeight;
  const nameWidths = names.map((name) => FONT_SIZE * getTextWidth(name) + PADDING);
  const lanesEnd = getTop(names.length);
  return {
    gap: 14,
    tickGap: 64,
    pointGap: 7,
    getBarLength: (view) => getLabelWidth(view) + 2 * PADDING,
    names: { width: Math.max(ROWS.minNameWidth, ...nameWidths), height: lanesEnd },
    lanesStart: TEXT_HEIGHT,
    lanesEnd,
    toPoint: (x, y) => ({ x, y }),
    placeName: (lane) => ({ x: 0, y: getTop(lane) + BAR_BASELINE }),
    placeTick: (x) => ({ x, y: TEXT_BASELINE }),
    placeBar: ({ lane, from, to }) => ({
      x: from,
      y: getTop(lane),
      width: to - from,
      height: BAR_THICKNESS,
    }),
    placeLabel: ({ view, lane, from }) => [
      { text: view.label, x: from + PADDING, y: getTop(lane) + BAR_BASELINE },
    ],
    getLaneLine: (lane) => getTop(lane) + BAR_THICKNESS / 2,
    getMarkerLine: (lane) => getTop(lane) + ROWS.markerOffset,
  };
}

/**
 * The sizes for a call history in which each client has a column. `marker` is the width of the half
 * of a numbered marker that sticks out to the left of its bar.
 */
const COLUMNS = {
  marker: 9,
  labelEnd: 2,
  /**
   * The maximum number of client columns that shrink to fit the available width. With more, the
   * diagram scrolls sideways.
   */
  maxFitted: 5,
  minCharacters: { fitted: 3, scrolled: 7 },
  maxSpare: 160,
  barLength: 26,
  lineHeight: 14,
};

const CHARACTER_WIDTH = getMonospaceWidth('0') * FONT_SIZE;

/**
 * Divides a width among columns, given the width that each needs. Columns that need less than an
 * equal share leave the rest to the others. Any surplus is spread over all of them.
 */
function shareWidth(width: number, needs: readonly number[]): readonly number[] {
  const spare = (width - sum(needs)) / needs.length;
  if (spare >= 0) return needs.map((need) => need + Math.min(spare, COLUMNS.maxSpare));
  let left = width;
  let limit = 0;
  for (const [index, need] of sort(needs).entries()) {
    limit = left / (needs.length - index);
    if (need > limit) break;
    left -= need;
  }
  return needs.map((need) => Math.min(need, limit));
}

/**
 * Creates the geometry of a call history in which time runs downwards and each client has a column.
 * The columns share `width`, and labels wrap to fit. The columns exceed `width` only if there are
 * so many that their labels would be unreadable.
 * @param latestTime the longest label on the time axis
 */
export function createColumnGeometry(
  calls: readonly CallView[],
  lanes: readonly Address[],
  width: number,
  latestTime: string,
): HistoryGeometry {
  const { marker, labelEnd, maxFitted, minCharacters, barLength, lineHeight } = COLUMNS;
  const axisWidth = FONT_SIZE * Math.max(getTextWidth(latestTime), getTextWidth('000')) + AXIS_GAP;
  const labelInset = getMarkerWidth(max(calls, ({ number }) => number) ?? 0) / 2 + labelEnd;
  const margins = marker + labelInset + labelEnd;
  const getWidth = (characters: number): number => margins + characters * CHARACTER_WIDTH;
  const minWidth = getWidth(minCharacters.fitted);
  const leastShare = lanes.length > maxFitted ? getWidth(minCharacters.scrolled) : minWidth;
  const needs = lanes.map((clerk) => {
    const ownCalls = calls.filter(({ call }) => call.clerk === clerk);
    return Math.max(minWidth, margins + (max(ownCalls, getLabelWidth) ?? 0));
  });
  // Rounding up keeps a label that just fits on one line.
  const shares = shareWidth(width - axisWidth - BAR_OUTLINE - lanes.length, needs);
  const widths = shares.map((share, lane) =>
    Math.ceil(Math.max(share, Math.min(leastShare, needs[lane] ?? 0))),
  );
  const getLeft = (lane: number): number => axisWidth + sum(widths.slice(0, lane)) + marker;
  const lanesEnd = axisWidth + sum(widths) + BAR_OUTLINE;

  function getLines({ call, label }: CallView): readonly string[] {
    const room = (widths[lanes.indexOf(call.clerk)] ?? minWidth) - margins;
    return wrapLabel(label, Math.floor(room / CHARACTER_WIDTH));
  }

  const getBarLength = (view: CallView): number =>
    barLength + (getLines(view).length - 1) * lineHeight;

  return {
    gap: 10,
    tickGap: 30,
    pointGap: 7,
    getBarLength,
    names: { width: lanesEnd, height: TEXT_HEIGHT },
    lanesStart: axisWidth,
    lanesEnd,
    toPoint: (y, x) => ({ x, y }),
    placeName: (lane) => ({ x: getLeft(lane) + labelInset, y: TEXT_BASELINE }),
    placeTick: (y) => ({ x: 0, y: y + FONT_SIZE / 3 }),
    placeBar: ({ lane, from, to }) => ({
      x: getLeft(lane),
      y: from,
      width: (widths[lane] ?? 0) - marker,
      height: to - from,
    }),
    placeLabel({ view, lane, from, to, point }) {
      // The label goes beside its number, because a long bar may be only partly in view.
      const half = getBarLength(view) / 2;
      const middle = Math.max(from + half, Math.min(point ?? from, to - half));
      const firstLine = middle - half + barLength / 2 + FONT_SIZE / 3;
      const x = getLeft(lane) + labelInset;
      return getLines(view).map((text, index) => ({ text, x, y: firstLine + index * lineHeight }));
    },
    getLaneLine: getLeft,
    getMarkerLine: getLeft,
  };
}
