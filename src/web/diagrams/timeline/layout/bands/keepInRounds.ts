/*
 * Keeps each label of a slide's timeline inside its own round. The rounds' backgrounds are added
 * after the arrows have been placed. A label near a round's edge may therefore reach into the next
 * round, where it would be read as part of that round.
 */

import { least } from 'd3-array';
import { type Box, clamp } from '#lib/geometry';
import type { LaneLayout } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import type { LabelRequest } from '../labels/labelRequests.ts';
import { listForms } from '../labels/placeLeftovers.ts';
import { findPosition, type Obstacles, type PlacedLabel } from '../labels/placement.ts';
import type { Extent } from '../phases/extents.ts';
import type { PlacedBand } from './placeBands.ts';

/**
 * The gap, in em, between the edge of a round's background and a label that has been moved inside
 * it.
 */
const MARGIN = 0.15;

/**
 * Returns the horizontal range of the rounds that a label's arrow, note or timer belongs to. A slow
 * message may span several rounds.
 */
function findOwnRounds(
  { arrow, wait, note, step }: LabelRequest,
  rounds: readonly PlacedBand[],
): Extent {
  const firstStep = (arrow?.sent ?? wait?.from ?? note?.at)?.step ?? step;
  const lastStep = (arrow?.end ?? wait?.to ?? note?.at)?.step ?? step;
  // Only the edges between two rounds count. Every label already stays within the diagram's outer
  // edges.
  const first = rounds.findLast(({ band }, i) => i > 0 && band.firstStep <= firstStep);
  const last = rounds.find((_, i) => lastStep < (rounds[i + 1]?.band.firstStep ?? -Infinity));
  return {
    x1: first ? first.ground.x : -Infinity,
    x2: last ? last.ground.x + last.ground.width : Infinity,
  };
}

const isWithin = ({ x, width }: Box, { x1, x2 }: Extent): boolean => x >= x1 && x + width <= x2;

/**
 * Whether a label is so important to a slide that it stays even if it does not fit within its own
 * round.
 */
const isNeeded = ({ importance, arrow }: LabelRequest): boolean =>
  importance === 'evidence' || importance === 'essential' || arrow?.focus === 'pointed';

/**
 * Keeps each label of a slide's timeline within the background of its own round. A label that
 * sticks out moves to the best position inside. If there is none, the label is omitted, unless the
 * slide needs it.
 */
export function keepInRounds(
  rounds: readonly PlacedBand[],
  lanes: LaneLayout,
  xOf: StepScale,
  area: Obstacles,
): readonly PlacedLabel[] {
  let { labels } = area;
  for (const label of area.labels) {
    const room = findOwnRounds(label.request, rounds);
    if (isWithin(label.box, room)) continue;
    const others = { ...area, labels: labels.filter((one) => one !== label) };
    const forms = listForms(label.request, lanes);
    const places = forms.flatMap((form) => findPlaceWithin(room, form, xOf, others) ?? []);
    const moved = least(places, ({ cost }) => Math.floor(cost));
    if (moved) labels = labels.map((one) => (one === label ? moved : one));
    else if (!isNeeded(label.request)) labels = others.labels;
  }
  return labels;
}

function findPlaceWithin(
  room: Extent,
  request: LabelRequest,
  xOf: StepScale,
  area: Obstacles,
): PlacedLabel | null {
  const usual = request.getCandidates(xOf);
  const pushedIn = usual.map((box) => ({
    ...box,
    x: clamp(box.x, room.x1 + MARGIN, room.x2 - MARGIN - box.width),
  }));
  const boxes = [...usual, ...pushedIn].filter((box) => isWithin(box, room));
  const position = findPosition({ ...request, getCandidates: () => boxes }, xOf, area);
  return position && { ...position, request };
}
