import type { SessionState } from '#engine/session/state/state';
import { SANDBOX_ROOM, type TimelineRoom } from '../../diagrams/rowScale.ts';
import { isDrawnWhole } from '../../diagrams/timeline/model/wholeRunTimeline.ts';

/** A run without bands has no titles, brackets or tallies, and leaves their room to the lanes. */
const ROOM_WITHOUT_BANDS: TimelineRoom = {
  ...SANDBOX_ROOM,
  headers: [{ aboveLanes: 2.3, aboveGrid: 2.6, rowHeight: 3 }],
  tallyHeight: 2.6,
};

export const getSandboxRoom = ({ scenario }: SessionState): TimelineRoom =>
  isDrawnWhole(scenario) ? ROOM_WITHOUT_BANDS : SANDBOX_ROOM;
