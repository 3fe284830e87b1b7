/*
 * The copies of a broadcast run side by side, so the cross of a dropped one may lie on another, which
 * then looks dropped too. Nobody can tell when a message was lost, so its cross may move sideways:
 *
 *   S1  \\              S1  |\
 *   S2   x\             S2  x \
 *   S3     v            S3     v
 */

import { greatest, range } from 'd3-array';
import { getPointDistance, type LaneLayout } from './geometry';
import type { StepScale } from './labelCandidates';
import type { TimelineModel } from './model';
import { placeArrow } from './placement';

/** From the middle of a cross to an arrow, in em. */
const CLEARANCE = 0.9;
const STRIDE = 0.2;
const MAX_MOVE = 10;
/** The nearest come first, and of two equally near the left one. */
const MOVES = range(0, MAX_MOVE, STRIDE).flatMap((distance) => [-distance, distance]);
/** A run with more losses in view is about its network, and not about one message. */
const MAX_MOVED = 12;

/** Returns the scale with the steps of the crosses moved. */
export function moveCrosses(
  { arrows, firstStep }: TimelineModel,
  xOf: StepScale,
  lanes: LaneLayout,
  width: number,
): StepScale {
  const lost = arrows.filter(
    ({ status, from, to, end }) => status === 'dropped' && from !== to && end.step >= firstStep,
  );
  if (lost.length === 0 || lost.length > MAX_MOVED) return xOf;
  const live = arrows
    .filter(({ status }) => status !== 'dropped')
    .map((arrow) => placeArrow(arrow, xOf, lanes));
  const moved = new Map<number, number>();
  for (const arrow of lost) {
    const { x1, x2, y2 } = placeArrow(arrow, xOf, lanes);
    const candidates = MOVES.map((move) => x2 + move).filter((x) => x >= x1 && x < width);
    // It is better to stand on a pale arrow than close to a strong one.
    const getClearance = (x: number): number =>
      Math.min(
        CLEARANCE,
        ...live.map((other) => {
          const distance = getPointDistance(other, { x, y: y2 });
          return other.arrow.focus === 'past' ? CLEARANCE / 2 + distance : distance;
        }),
      );
    moved.set(arrow.end.step, greatest(candidates, getClearance) ?? x2);
  }
  return (step) => moved.get(step) ?? xOf(step);
}
