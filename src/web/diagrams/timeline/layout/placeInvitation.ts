import { type Box, boxesOverlap, type Size, segmentCrossesBox } from '#lib/geometry';
import type { TimelineArrow } from '../types/marks.ts';
import { getBoxDistance } from './geometry/geometry.ts';
import type { PlacedArrow } from './labels/placement.ts';
import type { ArrowLayout } from './layout.ts';
import { getPointOnRoute, listTakenBoxes, type Tokens } from './placeTokens.ts';

// All lengths are in em.

/**
 * The points along an arrow, as fractions of its length, beside which the hint "click this arrow"
 * may be placed, best first.
 */
const SHARES = [0.5, 0.35, 0.65, 0.2, 0.8] as const;
/**
 * The distances, in em, to try between an arrow and the nearest corner of the hint that invites the
 * user to click it.
 */
const DISTANCES = [0.5, 1, 1.6] as const;
/**
 * The minimum gap, in em, between the hint that invites a click on an arrow and anything else that
 * is drawn.
 */
const CLEARANCE = 0.2;
const LANE_CLEARANCE = 0.4;

export interface PlacedInvitation {
  readonly arrow: TimelineArrow;
  readonly box: Box;
  /** The x position of the arrow at the height of the centre of `box`. */
  readonly arrowX: number;
}

/** The possible boxes of a text on the left and the right of an arrow. */
function listBoxes(placed: PlacedArrow, size: Size): readonly Box[] {
  const run = Math.abs((placed.x2 - placed.x1) / (placed.y2 - placed.y1));
  const toCorner = (run * size.height) / 2;
  return DISTANCES.flatMap((distance) =>
    SHARES.flatMap((share) => {
      const { x, y } = getPointOnRoute(placed, share);
      const offset = toCorner + distance;
      const lefts = [x + offset, x - offset - size.width];
      return lefts.map((left) => ({ ...size, x: left, y: y - size.height / 2 }));
    }),
  );
}

/**
 * Places the hint that invites the user to click an arrow. It goes beside the earliest message that
 * has space for it, so that it stays still while later messages are sent. The hint must cover
 * nothing and be nearer to its own arrow than to any other. Returns null if there is no such
 * position.
 */
export function placeInvitation(
  layout: ArrowLayout,
  tokens: Tokens,
  size: Size,
  isCandidate: (arrow: TimelineArrow) => boolean,
): PlacedInvitation | null {
  const { arrows, lanes } = layout;
  const taken = listTakenBoxes(layout, tokens);
  function isFree(box: Box, own: PlacedArrow): boolean {
    const isInPlot = box.x >= layout.left && box.x + box.width <= layout.width;
    const middle = box.y + box.height / 2;
    const isOnLane = lanes.ys.some((y) => Math.abs(y - middle) < box.height / 2 + LANE_CLEARANCE);
    // In a crowded round most boxes lie on an arrow, which is much quicker to see than a distance.
    if (!isInPlot || isOnLane || arrows.some((one) => segmentCrossesBox(one, box))) return false;
    if (taken.some((other) => boxesOverlap(box, other, CLEARANCE))) return false;
    const distance = Math.max(CLEARANCE, getBoxDistance(own, box));
    const isFarAside = ({ x1, x2 }: PlacedArrow): boolean =>
      Math.max(x1, x2) < box.x - distance || Math.min(x1, x2) > box.x + box.width + distance;
    return arrows.every((other) => isFarAside(other) || getBoxDistance(other, box) >= distance);
  }
  for (const placed of arrows) {
    const isToItself = placed.y1 === placed.y2;
    if (isToItself || !isCandidate(placed.arrow)) continue;
    const box = listBoxes(placed, size).find((one) => isFree(one, placed));
    if (!box) continue;
    const share = (box.y + box.height / 2 - placed.y1) / (placed.y2 - placed.y1);
    return { arrow: placed.arrow, box, arrowX: getPointOnRoute(placed, share).x };
  }
  return null;
}
