import { max, sum } from 'd3-array';
import type { CallView } from '#engine/session/views/linearizabilityView';
import type { Box, Point, Size } from '#lib/geometry';
import type { Address } from '#simulator/address';
import { getMonospaceWidth, getTextWidth } from '../../../diagrams/textWidth';
import type { CallBarLayout, HistorySpacing } from './historyLayout';

/** Turns positions along the time axis into places in the drawing. Sizes are in pixels at scale 1. */
export interface HistoryGeometry extends HistorySpacing {
  /** The box of the clients' names, which stays while the calls scroll. */
  readonly names: Size;
  /** Where the lanes begin and end, across the time axis. The ticks' times stand before them. */
  readonly lanesStart: number;
  readonly lanesEnd: number;
  toPoint(along: number, across: number): Point;
  placeName(lane: number): Point;
  placeTick(position: number): Point;
  placeBar(bar: CallBarLayout): Box;
  placeLabel(bar: CallBarLayout): Point;
  /** Where a lane's line and its numbers lie, across the time axis. */
  getLaneLine(lane: number): number;
  getMarkerLine(lane: number): number;
}

export const FONT_SIZE = 12;
export const BAR_THICKNESS = 22;
/** From the top of a bar, and of a line of text, to the text's baseline. */
const BAR_BASELINE = 15;
export const TEXT_BASELINE = 11;
const TEXT_HEIGHT = 16;
const PADDING = 8;
const AXIS_GAP = 6;

const getLabelWidth = ({ label }: CallView): number => getMonospaceWidth(label) * FONT_SIZE;

const ROWS = { height: 42, lowHeight: 34, maxTallCount: 4, minNameWidth: 30, markerOffset: 25 };

/** Time runs to the right, and each client has a row. */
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
    placeLabel: ({ lane, from }) => ({ x: from + PADDING, y: getTop(lane) + BAR_BASELINE }),
    getLaneLine: (lane) => getTop(lane) + BAR_THICKNESS / 2,
    getMarkerLine: (lane) => getTop(lane) + ROWS.markerOffset,
  };
}

/** `marker` is the room for the half of a number that lies left of its bar. */
const COLUMNS = {
  marker: 9,
  labelInset: 14,
  gap: 4,
  minBarWidth: 40,
  maxSpare: 160,
  barLength: 26,
};

/**
 * Time runs downwards, and each client has a column. The columns share what their labels leave of `width`.
 * @param latestTime the longest text on the time axis
 */
export function createColumnGeometry(
  calls: readonly CallView[],
  lanes: readonly Address[],
  width: number,
  latestTime: string,
): HistoryGeometry {
  const { marker, labelInset, gap, minBarWidth, maxSpare, barLength } = COLUMNS;
  const axisWidth = FONT_SIZE * Math.max(getTextWidth(latestTime), getTextWidth('000')) + AXIS_GAP;
  const neededWidths = lanes.map((clerk) => {
    const ownCalls = calls.filter(({ call }) => call.clerk === clerk);
    const barWidth = labelInset + (max(ownCalls, getLabelWidth) ?? 0) + gap;
    return marker + Math.max(minBarWidth, barWidth) + gap;
  });
  const spare = Math.floor((width - axisWidth - sum(neededWidths)) / lanes.length);
  const widths = neededWidths.map((needed) => needed + Math.max(0, Math.min(spare, maxSpare)));
  const getLeft = (lane: number): number => axisWidth + sum(widths.slice(0, lane)) + marker;
  const lanesEnd = axisWidth + sum(widths);
  return {
    gap: 10,
    tickGap: 30,
    pointGap: 7,
    getBarLength: () => barLength,
    names: { width: lanesEnd, height: TEXT_HEIGHT },
    lanesStart: axisWidth,
    lanesEnd,
    toPoint: (y, x) => ({ x, y }),
    placeName: (lane) => ({ x: getLeft(lane) + labelInset, y: TEXT_BASELINE }),
    placeTick: (y) => ({ x: 0, y: y + FONT_SIZE / 3 }),
    placeBar: ({ lane, from, to }) => ({
      x: getLeft(lane),
      y: from,
      width: (widths[lane] ?? 0) - marker - gap,
      height: to - from,
    }),
    placeLabel({ lane, from, to, point }) {
      // The label stands beside its number, because a long bar may be only partly in view.
      const middle = Math.max(from + barLength / 2, Math.min(point ?? from, to - barLength / 2));
      return { x: getLeft(lane) + labelInset, y: middle + FONT_SIZE / 3 };
    },
    getLaneLine: getLeft,
    getMarkerLine: getLeft,
  };
}
