import type { Segment } from '#lib/geometry';
import type { TimelineStub } from '../../types/marks.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';

/**
 * The length of the short line drawn for a message to a crashed server, as a fraction of the
 * distance between lanes.
 */
const STUB_SHARE = 0.42;
const STUB_WIDTH = 0.15;

export function placeStub(
  { lanes, xOf }: { readonly lanes: LaneLayout; readonly xOf: StepScale },
  { from, to, sent }: TimelineStub,
): Segment {
  const x1 = xOf(sent.step);
  const y1 = lanes.yOf(from);
  const length = Math.sign(lanes.yOf(to) - y1) * STUB_SHARE * lanes.gap;
  return { x1, y1, x2: x1 + STUB_WIDTH, y2: y1 + length };
}
