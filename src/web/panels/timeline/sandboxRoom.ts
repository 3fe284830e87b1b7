import type { SessionState } from '#engine/session/state/state';
import { SANDBOX_ROOM, type TimelineRoom } from '../../diagrams/rowScale.ts';
import { isDrawnWhole } from '../../diagrams/timeline/model/wholeRunTimeline.ts';

/**
 * The timeline's space settings for a run that is not divided into a section for each Paxos round.
 * Such a run has no titles, brackets or vote counts, so the servers' rows get that space.
 */
const ROOM_WITHOUT_BANDS: TimelineRoom = {
  ...SANDBOX_ROOM,
  headers: [{ aboveLanes: 2.3, aboveGrid: 2.6, rowHeight: 3 }],
  tallyHeight: 2.6,
};

export const getSandboxRoom = ({ scenario }: SessionState): TimelineRoom =>
  isDrawnWhole(scenario) ? ROOM_WITHOUT_BANDS : SANDBOX_ROOM;
