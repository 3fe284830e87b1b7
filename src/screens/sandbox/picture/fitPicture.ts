import type { Size } from '../../../lib/geometry';

/** How the sandbox's picture uses its room. */
export interface PictureFit {
  /** The log is below the timeline, and not beside it. */
  readonly isStacked: boolean;
  /** The machines take one line, which leaves their height to the lanes. */
  readonly hasBriefStrip: boolean;
  /** The statecharts have room below the diagrams, in the strip's place. */
  readonly hasRoomForCharts: boolean;
  /** That room is wide enough for five of them. */
  readonly hasRoomForAllCharts: boolean;
}

/** All sizes are in pixels, at the usual size of text. */
const MIN_JOINED_WIDTH = 960;
/** A window that is too low for two diagrams joins them down to this width. */
const MIN_LOW_JOINED_WIDTH = 600;
const MIN_STACKED_HEIGHT = 366;

/** The log's head and footer, and the whole strip. */
const FIXED_HEIGHT = 166;
const MIN_ROW_HEIGHT = 65;
/** What the statecharts take beyond the strip's height, and what keeps the lanes from being tight. */
const CHARTS_HEIGHT = 365;
const MIN_CHARTS_WIDTH = 1200;
const MIN_ALL_CHARTS_WIDTH = 1700;

/** @param rowCount the lanes that need height of their own: all but the first client's */
export function fitPicture({ width, height }: Size, rowCount: number): PictureFit {
  const isLow = height < MIN_STACKED_HEIGHT;
  const isStacked = width < (isLow ? MIN_LOW_JOINED_WIDTH : MIN_JOINED_WIDTH);
  const spareHeight = height - FIXED_HEIGHT - rowCount * MIN_ROW_HEIGHT;
  return {
    isStacked,
    hasBriefStrip: !isStacked && spareHeight < 0,
    hasRoomForCharts: width >= MIN_CHARTS_WIDTH && spareHeight >= CHARTS_HEIGHT,
    hasRoomForAllCharts: width >= MIN_ALL_CHARTS_WIDTH,
  };
}
