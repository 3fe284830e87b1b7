import { type Box, getBoxAround } from '#lib/geometry';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import type { StepScale } from './labelCandidates.ts';

/**
 * The size, in em, of the centre of a crash icon, which labels must not cover. The crash's own
 * label begins just outside it.
 */
const MARK_CORE = { width: 0.88, height: 0.58 };

/** Returns the boxes of the timeline's crash icons, which no label may cover. */
export const getCrashBoxes = (
  { notes }: ArrowTimeline,
  lanes: LaneLayout,
  xOf: StepScale,
): readonly Box[] =>
  notes
    .filter(({ kinds, span }) => kinds.includes('crash') && !span)
    .map(({ at, lane }) => getBoxAround({ x: xOf(at.step), y: lanes.yOf(lane) }, MARK_CORE));
