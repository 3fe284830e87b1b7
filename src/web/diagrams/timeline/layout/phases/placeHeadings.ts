/*
 * Puts the label of each phase's broadcast where its arrows leave the proposer, before any other label has a place:
 *
 *   C1 --\---------------------------------
 *         \ prepare 1.S1   accept 1.S1 a=x
 *   S1 ----\-------------/\----------------
 */

import { cross, least, range, sum } from 'd3-array';
import { type Box, boxesOverlap, clamp, segmentCrossesBox } from '#lib/geometry';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import { getLabelRequests } from '../labels/labelRequests.ts';
import { coversMessage, placeArrow } from '../labels/placement.ts';
import type { Extent, PhaseExtent } from './extents.ts';
import { placeStub } from './placeStubs.ts';

/** The wordings of a phase's heading, from the widest to the narrowest. */
const HEADING_FORMS = ['heading', 'plainHeading', 'briefHeading'] as const;

export interface PlacedHeading {
  readonly headingForm: (typeof HEADING_FORMS)[number];
  readonly heading: Box;
}

const NO_HEADING: PlacedHeading = {
  headingForm: 'heading',
  heading: { x: 0, y: 0, width: 0, height: 0 },
};

interface Surroundings {
  readonly lanes: LaneLayout;
  readonly xOf: StepScale;
  readonly room: Extent;
  /** The boxes of the texts to avoid: the round's title, its brackets and its vote counts. */
  readonly texts: readonly Box[];
  readonly isStrict: boolean;
  /** The arrows that are drawn now, which the finished round may lack. */
  readonly drawn: ArrowTimeline['arrows'];
}

/** The greatest distance between a phase's heading and its lane, in em. */
const LANE_DISTANCE = 0.3;
const TEXT_DISTANCE = 0.4;
/**
 * The horizontal offsets, in em, to try between the start of a broadcast's arrows and the start of
 * the heading that names it.
 */
const SHIFTS = [0.35, -0.6, 1, -1.5, 1.8, 2.6, -2.5, -4];
/** More offsets to try on a phone, where a heading must find a place that is clear of messages. */
const FURTHER_SHIFTS = range(-6.2, 4.2, 0.3);

/** The costs by which the possible places of a phase's heading are compared. */
const COSTS = {
  perEmAway: 0.05,
  innerSide: 0.25,
  onPaleLine: 0.3,
  onNote: 0.6,
  shorterForm: 0.95,
  onOwnArrow: 1,
  onOtherArrow: 1.5,
  onText: 100,
};

/**
 * Returns the y positions for a heading above and below a lane, with the side that has fewer arrows
 * first.
 */
export function listHeadingTops(lane: number, lanes: LaneLayout): readonly [number, number] {
  const distance = clamp((lanes.gap - LINE_HEIGHT) / 4, 0, LANE_DISTANCE);
  const laneY = lanes.yOf(lane);
  const above = laneY - distance - LINE_HEIGHT;
  const below = laneY + distance;
  return laneY === lanes.ys.at(-1) ? [below, above] : [above, below];
}

/**
 * Places each phase's heading, such as "prepare 1.S1", next to the server that sends the phase's
 * broadcast.
 * @param round the finished round if it is known, so that no heading has to move for a later arrow
 */
export function placeHeadings(
  round: ArrowTimeline,
  extents: readonly PhaseExtent[],
  { lanes, xOf, room, texts, drawn, isStrict }: Surroundings,
): readonly PlacedHeading[] {
  const arrows = round.arrows.map((arrow) => placeArrow(arrow, xOf, lanes));
  const stubs = (round.stubs ?? []).map((stub) => placeStub({ lanes, xOf }, stub));
  // A crash is never planned ahead, so a heading that avoided the crash's note would jump when the
  // crash happens.
  const notes = getLabelRequests({ ...round, arrows: [] }, lanes, 'inline')
    .filter(({ note }) => !note?.kinds.some((kind) => kind === 'chosen' || kind === 'crash'))
    .flatMap(({ getCandidates }) => getCandidates(xOf).find(({ x }) => x >= room.x1) ?? []);
  // A band's title says what the proposer wants.
  const forms = HEADING_FORMS.slice(round.story ? 1 : 0);
  const allArrows = isStrict ? [...arrows, ...drawn.map((one) => placeArrow(one, xOf, lanes))] : [];
  const shifts = isStrict ? [...SHIFTS, ...FURTHER_SHIFTS] : SHIFTS;

  /** Returns the best place for a heading, or undefined if a phone has no clear one. */
  function place({ phase, x1, sender }: PhaseExtent, taken: Box[]): PlacedHeading | undefined {
    if (phase.keepsLabels) return NO_HEADING;
    const sides = listHeadingTops(sender, lanes);
    const candidates = forms.flatMap((headingForm) => {
      const width = getLabelWidth(phase[headingForm]);
      return cross(sides, shifts, (y, shift) => {
        const x = clamp(x1 + shift, room.x1, room.x2 - width);
        return { headingForm, heading: { x, y, width, height: LINE_HEIGHT } };
      });
    });
    function getCost({ headingForm, heading }: PlacedHeading): number {
      const padded = {
        ...heading,
        x: heading.x - TEXT_DISTANCE,
        width: heading.width + 2 * TEXT_DISTANCE,
      };
      const count = (boxes: readonly Box[]): number =>
        boxes.filter((box) => boxesOverlap(box, padded)).length;
      const crossed = arrows.filter((arrow) => segmentCrossesBox(arrow, heading));
      const arrowsCost = sum(crossed, ({ arrow }) => {
        if (arrow.focus === 'past') return COSTS.onPaleLine;
        return phase.broadcastIds.includes(arrow.id) ? COSTS.onOwnArrow : COSTS.onOtherArrow;
      });
      return (
        arrowsCost +
        COSTS.perEmAway * Math.abs(heading.x - x1) +
        COSTS.innerSide * sides.indexOf(heading.y) +
        COSTS.onPaleLine * Number(stubs.some((stub) => segmentCrossesBox(stub, heading))) +
        COSTS.onNote * count(notes) +
        COSTS.shorterForm * forms.indexOf(headingForm) +
        COSTS.onText * count(taken)
      );
    }
    const isClear = (one: PlacedHeading): boolean =>
      !coversMessage(one.heading, allArrows, stubs, ({ id }) => phase.broadcastIds.includes(id)) &&
      getCost(one) < COSTS.onText;
    const best = least(isStrict ? candidates.filter(isClear) : candidates, getCost);
    if (best) taken.push(best.heading);
    return best;
  }
  function placeInOrder(ordered: readonly PhaseExtent[]): readonly (PlacedHeading | undefined)[] {
    const taken = [...texts];
    return ordered.map((extent) => place(extent, taken));
  }
  // An accept's label is the longer one, and the prepare's can usually move left to make room for
  // it. If the request's arrow prevents that on a phone, the accept's label moves right instead.
  const lastFirst = placeInOrder(extents.toReversed()).toReversed();
  const orders = lastFirst.includes(undefined) ? [lastFirst, placeInOrder(extents)] : [lastFirst];
  const best = least(orders, (headings) => headings.filter((one) => !one).length) ?? [];
  return best.map((one) => one ?? NO_HEADING);
}
