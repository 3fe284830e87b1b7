import { type ScaleBand, scaleBand } from 'd3-scale';
import type { Size } from '../lib/geometry';
import { getMinHeight, LABELLED_ROW, type LogMeasures } from './log/layout/sizes';
import { LANE_MARGIN } from './timeline/layout/geometry';

/** Where each server's row is when the timeline's lanes run into the log. Both diagrams are given the same one. */
export interface SharedRows {
  /** The size of all text in px, which is the em of `scale`. */
  readonly fontSize: number;
  /**
   * From a server's or client's id to the top of its band, in em from the top of either diagram. The bands are
   * adjacent. A lane runs through the middle of its band, where the row's cells are centred.
   */
  readonly scale: ScaleBand<number>;
  /** The width of both diagrams together, in em. */
  readonly pictureWidth: number;
  readonly logShare: number;
}

/** The least width of the timeline with its names, in em. */
const MIN_TIMELINE_WIDTH = 17.5;

/** A timeline of this width has room for a few closed bands beside a round. */
const STORY_WIDTH = 48;
const SLIDE_TIMELINE_WIDTH = 37;

/** What the timeline would like to have, in em. */
export interface TimelineRoom {
  /** Its text is enlarged only if it keeps this width, so that larger text folds no columns. */
  readonly enlargingWidth: number;
  /** The room above the first lane. */
  readonly headingMargin: number;
  /** Fixes the log's share of the width. */
  readonly logShare?: number;
}

const SLIDE_ROOM: TimelineRoom = {
  enlargingWidth: SLIDE_TIMELINE_WIDTH,
  headingMargin: LANE_MARGIN,
};
/** The sandbox's text already grows with the window, and further width goes to the log's slots. */
export const SANDBOX_ROOM: TimelineRoom = { enlargingWidth: Infinity, headingMargin: 3.6 };
/** Text is enlarged as long as the rows stay this high, in em. */
const GOOD_ROW_HEIGHT = 4.6;
const SPARE_ROW_HEIGHT = 3.8;
/** Above more lanes than this, a band's title shares one row with the headings unless the rows are high. */
const MAX_ROOMY_LANES = 5;
const ONE_ROW_MARGIN = 2.6;
const MAX_ROW_HEIGHT = 7.5;
const TEXT_SCALES = [1.25, 1.12];
/** Keeps a note below the last lane off the axis. */
const MIN_FOOTER_HEIGHT = 1.1;

/** A lower row has no room for a chip in its cell, or for a label between two lanes. It is 24 px on a phone. */
const MIN_ROW_HEIGHT = 1.75;

/** Two rows of a column's heading above the servers' bands, and its footer and the key below them. */
const COLUMN_TEXT_HEIGHT = 2.8;

/** A log with a low head or footer would leave the columns beside it no room for their text. */
export const withRoomForColumns = (log: LogMeasures): LogMeasures => ({
  ...log,
  headHeight: Math.max(log.headHeight, COLUMN_TEXT_HEIGHT),
  footerHeight: Math.max(log.footerHeight, COLUMN_TEXT_HEIGHT),
});

/** The height in em that the rows need, with the log's head and footer. */
export const getMinRowsHeight = (
  laneCount: number,
  serverCount: number,
  log: LogMeasures,
): number =>
  Math.max(
    log.headHeight + serverCount * MIN_ROW_HEIGHT,
    LANE_MARGIN + (laneCount - 0.5) * MIN_ROW_HEIGHT,
  ) + Math.max(MIN_FOOTER_HEIGHT, log.footerHeight);

/**
 * Divides a box between the timeline and the log, and gives every lane a band of the same height.
 * The clients' lanes share their height with the log's headings.
 * @param box in px, like `minFontSize`
 */
export function layoutSharedRows(
  box: Size,
  minFontSize: number,
  lanes: readonly number[],
  serverCount: number,
  log: LogMeasures,
  { enlargingWidth, headingMargin, logShare }: TimelineRoom = SLIDE_ROOM,
): SharedRows {
  const getBottom = (fontSize: number): number =>
    box.height / fontSize - Math.max(MIN_FOOTER_HEIGHT, log.footerHeight);
  const getRowHeight = (fontSize: number, topMargin = LANE_MARGIN): number =>
    Math.min(
      (getBottom(fontSize) - log.headHeight) / serverCount,
      (getBottom(fontSize) - topMargin) / (lanes.length - 0.5),
    );
  const fontSize =
    TEXT_SCALES.map((scale) => scale * minFontSize).find(
      (size) =>
        box.width / size >= log.width + enlargingWidth && getRowHeight(size) >= GOOD_ROW_HEIGHT,
    ) ?? minFontSize;

  const isCrowded =
    lanes.length > MAX_ROOMY_LANES && getRowHeight(fontSize, headingMargin) < GOOD_ROW_HEIGHT;
  const topMargin = isCrowded ? Math.min(headingMargin, ONE_ROW_MARGIN) : headingMargin;
  // High rows can spare the room that keeps a band's title and headings clear of the client's lane.
  const belowHeadings = Math.max(getRowHeight(fontSize, topMargin), SPARE_ROW_HEIGHT);
  const fitting = Math.max(1, Math.min(getRowHeight(fontSize), belowHeadings));
  const rowHeight = Math.min(fitting, MAX_ROW_HEIGHT);
  const bottom = getBottom(fontSize) - ((fitting - rowHeight) * serverCount) / 2;
  const scale = scaleBand(lanes, [bottom - lanes.length * rowHeight, bottom]);

  const width = box.width / fontSize;
  const { minWidth, compactWidth = minWidth, timelineWidth = SLIDE_TIMELINE_WIDTH } = log;
  const added = rowHeight < getMinHeight(LABELLED_ROW) ? (log.lowRowsWidth ?? 0) : 0;
  const least = Math.max(compactWidth + added, Math.min(minWidth + added, width - STORY_WIDTH));
  const wanted = Math.max(least, Math.min(log.width + added, width - timelineWidth, width / 2));
  const logWidth = Math.min(wanted, Math.max(width / 2, width - MIN_TIMELINE_WIDTH));
  // With the edge on a whole pixel, each diagram can tell its width without measuring it.
  const share = Math.round((logShare ?? logWidth / width) * box.width) / box.width;
  return { fontSize, scale, pictureWidth: width, logShare: share };
}
