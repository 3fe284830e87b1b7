/*
 * Above the client's lane, a phase's heading reads as something that the client does. So the headings
 * move to where their arrows leave the proposer, if all of them find room there:
 *
 *   C1 --\---------------------------------
 *         \ prepare 1.S1   accept 1.S1 a=x
 *   S1 ----\-------------/\----------------
 */

import { type Box, boxesOverlap } from '../../../lib/geometry';
import type { Fit } from '../labels/fitToLabels';
import type { LaneLayout } from './geometry';
import {
  getArrowSegment,
  getLabelWidth,
  LINE_HEIGHT,
  type Segment,
  segmentCrossesBox,
} from './geometry';
import type { PlacedPhase } from './placePhases';
import { placeStub } from './placeStubs';

interface Surroundings {
  readonly lanes: LaneLayout;
  /** The labels and tallies, which keep their places. */
  readonly texts: readonly Box[];
  readonly width: number;
}

/** All lengths are in em. Between closer lanes, a heading could belong to either. */
const MIN_LANE_GAP = 3.2;
const LANE_DISTANCE = 0.35;
const TEXT_DISTANCE = 0.5;
/** From the start of the arrows to the start of their heading, the best first. */
const SHIFTS = [0.3, -1, 1, 2, -2.5, 3, -4];

export function moveHeadingsToProposer(
  phases: readonly PlacedPhase[],
  { model, xOf, plannedArrows }: Pick<Fit, 'model' | 'xOf' | 'plannedArrows'>,
  { lanes, texts, width }: Surroundings,
): readonly PlacedPhase[] {
  const [first] = phases;
  if (!first || lanes.gap < MIN_LANE_GAP) return phases;

  // A round is judged by its plan, so that a heading need not make way for a later arrow.
  const planned = (plannedArrows && model.plan) || model;
  const arrows = plannedArrows ?? model.arrows;
  const segments: readonly Segment[] = [
    ...arrows.map((arrow) =>
      getArrowSegment(arrow, xOf(arrow.sent.step), xOf(arrow.end.step), lanes),
    ),
    ...(planned.stubs ?? []).map((stub) => placeStub({ lanes, xOf }, stub)),
  ];
  const headings = new Map<string, Box>();
  function isFree(box: Box): boolean {
    const padded = { ...box, x: box.x - TEXT_DISTANCE, width: box.width + 2 * TEXT_DISTANCE };
    const isInBand = box.x >= (first?.x1 ?? 0) - 1 && box.x + box.width <= width;
    const meetsText = [...texts, ...headings.values()].some((text) => boxesOverlap(text, padded));
    return isInBand && !meetsText && !segments.some((segment) => segmentCrossesBox(segment, box));
  }

  for (const phase of planned.phases ?? []) {
    const arrow = arrows.find(({ id }) => phase.broadcastIds.includes(id));
    if (!arrow) return phases;
    const laneY = lanes.yOf(arrow.from);
    const size = { width: getLabelWidth(phase[first.headingForm]), height: LINE_HEIGHT };
    const above = laneY - LANE_DISTANCE - LINE_HEIGHT;
    const below = laneY + LANE_DISTANCE;
    const ys = laneY === lanes.ys.at(-1) ? [below, above] : [above, below];
    const heading = ys
      .flatMap((y) => SHIFTS.map((shift) => ({ x: xOf(arrow.sent.step) + shift, y, ...size })))
      .find(isFree);
    if (!heading) return phases;
    headings.set(phase.key, heading);
  }
  return phases.map((placed) => ({
    ...placed,
    heading: headings.get(placed.phase.key) ?? placed.heading,
  }));
}
