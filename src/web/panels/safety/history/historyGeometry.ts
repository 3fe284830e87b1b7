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
  /** From a bar's left edge to its label. */
  readonly labelInset: number;
  toPoint(along: number, across: number): Point;
  placeName(lane: number): Point;
  placeTick(position: number): Point;
  placeBar(bar: CallBarLayout): Box;
  /** Where a lane's line and its numbers lie, across the time axis. */
  getLaneLine(lane: number): number;
  getMarkerLine(lane: number): number;
}

export const FONT_SIZE = 12;
export const BAR_THICKNESS = 22;
/** From the top of a bar, and of a line of text, to the text's baseline. */
export const BAR_BASELINE = 15;
export const TEXT_BASELINE = 11;
const TEXT_HEIGHT = 16;
const PADDING = 8;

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
    labelInset: PADDING,
    toPoint: (x, y) => ({ x, y }),
    placeName: (lane) => ({ x: 0, y: getTop(lane) + BAR_BASELINE }),
    placeTick: (x) => ({ x, y: TEXT_BASELINE }),
    placeBar: ({ lane, from, to }) => ({
      x: from,
      y: getTop(lane),
      width: to - from,
      height: BAR_THICKNESS,
    }),
    getLaneLine: (lane) => getTop(lane) + BAR_THICKNESS / 2,
    getMarkerLine: (lane) => getTop(lane) + ROWS.markerOffset,
  };
}

/** `marker` is half the width of a number, which lies on its bar's left edge. */
const COLUMNS = { axisWidth: 40, marker: 12, gap: 4, minBarWidth: 40, maxSpare: 160 };

/** Time runs downwards, and each client has a column. The columns share what their labels leave of `width`. */
export function createColumnGeometry(
  calls: readonly CallView[],
  lanes: readonly Address[],
  width: number,
): HistoryGeometry {
  const { axisWidth, marker, gap, minBarWidth, maxSpare } = COLUMNS;
  const labelInset = marker + gap;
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
    tickGap: 26,
    pointGap: 7,
    getBarLength: () => BAR_THICKNESS,
    names: { width: lanesEnd, height: TEXT_HEIGHT },
    lanesStart: axisWidth,
    lanesEnd,
    labelInset,
    toPoint: (y, x) => ({ x, y }),
    placeName: (lane) => ({ x: getLeft(lane) + labelInset, y: TEXT_BASELINE }),
    placeTick: (y) => ({ x: 0, y: y + FONT_SIZE / 3 }),
    placeBar: ({ lane, from, to }) => ({
      x: getLeft(lane),
      y: from,
      width: (widths[lane] ?? 0) - marker - gap,
      height: to - from,
    }),
    getLaneLine: getLeft,
    getMarkerLine: getLeft,
  };
}
