import type { Size } from '../../../lib/geometry';

/** How the sandbox's picture uses its room. */
export interface PictureFit {
  /** The log is below the timeline, and not beside it. */
  readonly isStacked: boolean;
  /** The machines take one line, which leaves their height to the lanes. */
  readonly hasBriefStrip: boolean;
  /** The cluster has a place of its own, so the switch need not offer it. */
  readonly hasClusterBelow: boolean;
}

/** All sizes are in pixels, at the usual size of text. */
const MIN_JOINED_WIDTH = 960;
/** A window that is too low for two diagrams joins them down to this width. */
const MIN_LOW_JOINED_WIDTH = 600;
const MIN_STACKED_HEIGHT = 366;

/** The log's head and footer, and the whole strip. */
const FIXED_HEIGHT = 166;
const MIN_ROW_HEIGHT = 65;
const AMPLE_ROW_HEIGHT = 100;
const MIN_CLUSTER_HEIGHT = 260;

/** @param rowCount the lanes that need height of their own: all but the first client's */
export function fitPicture({ width, height }: Size, rowCount: number): PictureFit {
  const isLow = height < MIN_STACKED_HEIGHT;
  const isStacked = width < (isLow ? MIN_LOW_JOINED_WIDTH : MIN_JOINED_WIDTH);
  if (isStacked) return { isStacked, hasBriefStrip: false, hasClusterBelow: false };
  const rowsHeight = height - FIXED_HEIGHT;
  return {
    isStacked,
    hasBriefStrip: rowsHeight < rowCount * MIN_ROW_HEIGHT,
    hasClusterBelow: rowsHeight >= rowCount * AMPLE_ROW_HEIGHT + MIN_CLUSTER_HEIGHT,
  };
}
