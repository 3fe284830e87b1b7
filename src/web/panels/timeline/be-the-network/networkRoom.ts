import type { LogMeasures } from '../../../diagrams/log/sizes.ts';
import { SANDBOX_ROOM, type TimelineRoom } from '../../../diagrams/rowScale.ts';

/**
 * The space settings of the timeline in *Be the network*. The acceptors' table takes a fixed fifth
 * of the width. Only the columns' headings are above the lanes, so the lanes get the rest of the
 * height.
 */
export const NETWORK_ROOM: TimelineRoom = {
  ...SANDBOX_ROOM,
  headers: [
    { aboveLanes: 5.2, aboveGrid: 3.4, belowPanels: 0.2, rowHeight: 5.6 },
    { aboveLanes: 4.6, aboveGrid: 2.4, rowHeight: 4.6 },
    { aboveLanes: 3.7, aboveGrid: 1, rowHeight: 4.15 },
    { aboveLanes: 2.3, aboveGrid: 0.4, rowHeight: 2.4 },
  ],
  logShare: 0.2,
  minWidthForPanels: Number.POSITIVE_INFINITY,
};

/**
 * The space that the acceptors' table requests beside the timeline, in em. Its header and footer
 * heights leave space for the text above and below the timeline's columns.
 */
export const TABLE_MEASURES: LogMeasures = {
  minWidth: 0,
  width: 0,
  headHeight: 2.8,
  footerHeight: 2.8,
};
