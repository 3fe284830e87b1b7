import { group } from 'd3-array';
import type { Box } from '../../../lib/geometry';
import {
  boxesOverlap,
  getArrowSegment,
  getLabelWidth,
  type LaneLayout,
  type Segment,
  segmentCrossesBox,
} from './geometry';
import { hasInlineNotes, type LabelRequest, type StepScale } from './labels';
import type { TimelineArrow, TimelineModel, TimelineWait } from './model';

export interface PlacedArrow extends Segment {
  readonly arrow: TimelineArrow;
}

export interface PlacedLabel {
  readonly request: LabelRequest;
  readonly box: Box;
  /** Which of the request's candidates `box` is. */
  readonly candidate: number;
  /** The cost of the other arrows that it covers; below 1 if all are of its own broadcast. */
  readonly crossings: number;
}

interface Obstacles {
  readonly labels: readonly PlacedLabel[];
  readonly arrows: readonly PlacedArrow[];
  /** Where the vertical lines of markers are. */
  readonly markerXs?: readonly number[];
  readonly width: number;
  readonly height: number;
}

export const placeArrow = (
  arrow: TimelineArrow,
  xOf: StepScale,
  lanes: LaneLayout,
): PlacedArrow => ({
  arrow,
  ...getArrowSegment(arrow, xOf(arrow.sent.step), xOf(arrow.end.step), lanes),
});

/** The free position that covers the fewest unrelated arrows; null if none is free. */
function findPosition(request: LabelRequest, xOf: StepScale, obstacles: Obstacles) {
  let best: PlacedLabel | null = null;
  const candidates = request.getCandidates(xOf);
  let [left, right] = [Infinity, -Infinity];
  for (const { x, width } of candidates) {
    left = Math.min(left, x - 1);
    right = Math.max(right, x + width + 1);
  }
  const labels = obstacles.labels.filter(({ box }) => box.x < right && box.x + box.width > left);
  const arrows = obstacles.arrows.filter(({ x1, x2 }) => x1 < right && x2 > left);
  for (const [candidate, box] of candidates.entries()) {
    if (box.x < 0 || box.x + box.width > obstacles.width) continue;
    if (box.y < 0 || box.y + box.height > obstacles.height) continue;
    if (labels.some((other) => boxesOverlap(box, other.box))) continue;
    if (request.kind === 'arrow' && arrows.some((one) => coversTip(box, one))) continue;
    const coversMarker =
      request.arrow && obstacles.markerXs?.some((x) => box.x < x && x < box.x + box.width);
    let crossings = coversMarker ? 0.5 : 0;
    for (const placed of arrows)
      if (segmentCrossesBox(placed, box)) crossings += getCrossingCost(request, placed.arrow);
    if (!best || crossings < best.crossings) best = { request, box, candidate, crossings };
    if (crossings === 0) break;
  }
  return best;
}

const coversTip = (box: Box, { x2, y2 }: Segment): boolean =>
  boxesOverlap(box, { x: x2 - 0.2, y: y2 - 0.7, width: 0.3, height: 1.4 });

/** Covering another arrow of the same broadcast is nearly harmless: the label fits it too. */
function getCrossingCost({ arrow: own }: LabelRequest, other: TimelineArrow): number {
  if (own === other) return 0;
  const isSibling =
    own?.category === other.category &&
    (own.from === other.from || own.to === other.to) &&
    own.label.every(({ text }, i) => text === other.label[i]?.text);
  return isSibling ? 0.1 : 1;
}

/** An arrow neither ends under a label nor seems to pass through the tip of another arrow. */
function isDistinct(
  arrow: Segment,
  others: readonly Segment[],
  labels: readonly PlacedLabel[],
): boolean {
  const passesThrough = ({ x2, y2 }: Segment) =>
    (y2 - arrow.y1) * (y2 - arrow.y2) < 0 &&
    segmentCrossesBox(arrow, { x: x2 - 0.5, y: y2 - 0.1, width: 1, height: 0.2 });
  return (
    !others.some(passesThrough) &&
    !labels.some(({ request, box }) => request.kind === 'arrow' && coversTip(box, arrow))
  );
}

/** Moves the labels that new arrows cross or end under. Returns whether all found a clear place. */
function moveLabelsOff(
  added: readonly PlacedArrow[],
  xOf: StepScale,
  obstacles: Obstacles & { readonly labels: PlacedLabel[] },
): boolean {
  const { labels } = obstacles;
  let isClear = true;
  for (const [i, { request, box }] of labels.entries()) {
    const isHit = (placed: PlacedArrow) =>
      segmentCrossesBox(placed, box) &&
      (getCrossingCost(request, placed.arrow) >= 1 || coversTip(box, placed));
    if (!added.some(isHit)) continue;
    const position = findPosition(request, xOf, { ...obstacles, labels: labels.toSpliced(i, 1) });
    if (position && position.crossings < 1) labels[i] = position;
    else isClear = false;
  }
  return isClear;
}

const MIN_STEP_GAP = 0.6;
const MIN_GAP_ON_LANE = 1.3;
const MIN_ARROW_WIDTH = 3;
/** An arrow is at least this share of its label's width, so that the label stays near it. */
const MIN_SHARE_OF_LABEL = 0.6;
/** A promise with a report would otherwise cover the accept that it leads to. */
const getMinShare = ({ category }: TimelineArrow, isTall: boolean): number =>
  isTall && category === 'promise' ? 1 : MIN_SHARE_OF_LABEL;
/** A step moves right until its labels find room, and a little further to keep them off arrows. */
const MAX_SHIFT_FOR_ARROWS = 3;
const MAX_THOROUGH_SHIFT = 8;
const SHIFTS = [1, 2, 3, 4.5, 6, 8, 11, 15, 22];

export interface Packing {
  readonly xs: ReadonlyMap<number, number>;
  readonly labels: readonly PlacedLabel[];
  /** The position of the last step, and how far labels extend beyond it. */
  readonly end: number;
  readonly overhang: number;
}

/** How much wider than a shorter wait a longer one has to be, at most. */
const MAX_WAIT_RATIO = 1.6;

/**
 * Packs the steps, and again if a wait would look shorter than one that takes less time.
 * @param isThorough spends more room and time on keeping later arrows off earlier labels
 */
export function packWithWaitsInProportion(
  steps: readonly number[],
  { arrows, waits = [], firstStep }: TimelineModel,
  requests: readonly LabelRequest[],
  lanes: LaneLayout,
  isThorough: boolean,
): Packing {
  const pack = (minWidths: ReadonlyMap<TimelineWait, number>) =>
    packSteps(steps, arrows, requests, lanes, minWidths, isThorough);
  const packing = pack(new Map());
  const xOf = (step: number) => packing.xs.get(step) ?? 0;
  const measured = waits.flatMap((wait) =>
    wait.ms && wait.from.step >= firstStep
      ? { wait, ms: wait.ms, width: xOf(wait.to.step) - xOf(wait.from.step) }
      : [],
  );
  const minWidths = new Map<TimelineWait, number>();
  for (const { wait, ms, width } of measured) {
    const shorter = measured.filter((other) => other.wait.lane === wait.lane && other.ms < ms);
    const needed = Math.max(
      ...shorter.map((other) => other.width * Math.min(MAX_WAIT_RATIO, ms / other.ms)),
    );
    if (needed > width) minWidths.set(wait, needed);
  }
  return minWidths.size > 0 ? pack(minWidths) : packing;
}

/** Puts each step as far left as its labels allow. Anything before the first step is at 0. */
function packSteps(
  steps: readonly number[],
  arrows: readonly TimelineArrow[],
  requests: readonly LabelRequest[],
  lanes: LaneLayout,
  minWidths: ReadonlyMap<TimelineWait, number>,
  isThorough: boolean,
): Packing {
  const maxShift = isThorough ? MAX_THOROUGH_SHIFT : MAX_SHIFT_FOR_ARROWS;
  const xs = new Map<number, number>();
  const xOf = (step: number) => xs.get(step) ?? 0;
  let labels: readonly PlacedLabel[] = [];
  const placedArrows: PlacedArrow[] = [];
  const laneEnds = new Map<number, number>();
  let x = 0;
  const arrowsByStart = group(arrows, ({ sent }) => sent.step);
  const arrowsByEnd = group(arrows, ({ end }) => end.step);
  const requestsByStep = group(requests, ({ step }) => step);
  for (const step of steps) {
    const ending = arrowsByEnd.get(step) ?? [];
    const due = requestsByStep.get(step) ?? [];
    const touched = [
      ...ending.map(({ to }) => to),
      ...(arrowsByStart.get(step) ?? []).map(({ from }) => from),
      ...due.flatMap(({ note }) => note?.lane ?? []),
    ];
    const leftmost = Math.max(
      x + MIN_STEP_GAP,
      ...touched.map((lane) => laneEnds.get(lane) ?? 0),
      ...ending.map(({ sent }) => xOf(sent.step) + MIN_ARROW_WIDTH),
      ...due.map(({ wait, rows: [row = []] }) =>
        wait
          ? xOf(wait.from.step) +
            Math.max(getLabelWidth(row) + MIN_STEP_GAP, minWidths.get(wait) ?? 0)
          : 0,
      ),
      ...due.map(({ kind, arrow, rows }) =>
        kind === 'arrow' && arrow
          ? xOf(arrow.sent.step) +
            getMinShare(arrow, rows.length > 1 && isThorough) * Math.max(...rows.map(getLabelWidth))
          : 0,
      ),
    );
    const tryAt = (shift: number) => {
      xs.set(step, leftmost + shift);
      const nearby = [...placedArrows, ...ending.map((arrow) => placeArrow(arrow, xOf, lanes))];
      const obstacles = {
        labels: [...labels],
        arrows: nearby,
        width: Infinity,
        height: lanes.bottom,
      };
      const added = nearby.slice(placedArrows.length);
      let isClean = !isThorough || moveLabelsOff(added, xOf, obstacles);
      isClean &&= added.every((arrow) => isDistinct(arrow, placedArrows, obstacles.labels));
      for (const request of due) {
        const position = findPosition(request, xOf, obstacles);
        if (position) obstacles.labels.push(position);
        if (position && position.crossings >= 1) isClean = false;
      }
      return {
        shift,
        isClean,
        all: obstacles.labels,
        added: obstacles.labels.slice(labels.length),
      };
    };
    let best = tryAt(0);
    for (const shift of SHIFTS) {
      const isComplete = best.added.length === due.length;
      if (isComplete && (best.isClean || shift > best.shift + maxShift)) break;
      const next = tryAt(shift);
      const gain = next.added.length - best.added.length;
      if (gain > 0 || (gain === 0 && next.isClean && !best.isClean)) best = next;
    }
    x = leftmost + best.shift;
    xs.set(step, x);
    labels = best.all;
    placedArrows.push(...ending.map((arrow) => placeArrow(arrow, xOf, lanes)));
    for (const lane of touched) laneEnds.set(lane, x + MIN_GAP_ON_LANE);
    for (const { request, box } of best.added)
      if (request.note && hasInlineNotes(lanes))
        laneEnds.set(request.note.lane, box.x + box.width + MIN_STEP_GAP);
  }
  const width = Math.max(x + MIN_STEP_GAP, ...labels.map(({ box }) => box.x + box.width));
  return { xs, labels, end: x, overhang: width - x };
}

/**
 * Places the labels once all arrows are known. Each `reserved` position stays free until its own
 * label has moved, so no label loses its place to another.
 */
export function placeLabels(
  requests: readonly LabelRequest[],
  reserved: readonly PlacedLabel[],
  xOf: StepScale,
  area: Omit<Obstacles, 'labels'>,
): PlacedLabel[] {
  let labels = reserved.map((label) => ({
    ...label,
    box: label.request.getCandidates(xOf)[label.candidate] ?? label.box,
  }));
  for (const request of requests) {
    labels = labels.filter((label) => label.request !== request);
    const position = findPosition(request, xOf, { ...area, labels });
    if (position) labels.push(position);
  }
  return labels;
}
