import { group } from 'd3-array';
import { type Box, boxesOverlap, type Size } from '../../../lib/geometry';
import { getCrossY } from './contestLabels';
import type { LaneLayout } from './geometry';
import { segmentCrossesBox } from './geometry';
import type { StepScale } from './labelCandidates';
import type { LabelRequest } from './labelRequests';
import type { Moment, TimelineArrow, TimelineModel } from './model';
import { overlapsAny, type PlacedArrow, type PlacedLabel, placeArrow } from './placement';
import { getMoments } from './window';

export interface ContestPacking {
  readonly xs: ReadonlyMap<number, number>;
  readonly hop: number;
  /** The marks, and the labels for which room was reserved. */
  readonly labels: readonly PlacedLabel[];
  /** Those that no label may cover. */
  readonly crosses: readonly Box[];
}

export interface PackOptions {
  readonly width: number;
  /** How far a message travels at least. All other gaps are shares of this. */
  readonly hop: number;
  /** Where the steps will be once the run has gone on. */
  readonly planned?: ReadonlyMap<number, number> | undefined;
}

/** Shares of a hop. Votes of one instant are staggered, which shows why only the first have a star. */
const SHARES = { paleArrow: 0.3, shortArrow: 0.5, step: 0.03, mark: 0.15, departure: 0.3 };
const CROSS_RADIUS = 0.35;
/** Between a mark and the next event on its lane, and between any two boxes. */
const CLEARANCE = 0.4;
const CROWDED_HOP = 1.5;
const ROOMY_HOP = 4;
const MARK_BORDER = 0.04;
const NUDGE = 0.5;

/**
 * Returns a function that puts each step as far left as it can go: after the step before, a hop
 * after its messages were sent, and where its marks, crosses and labels cover nothing. That function
 * returns null if they do not fit.
 * @param requests the marks, and the labels that get room of their own
 */
export function createContestPacker(
  model: TimelineModel,
  requests: readonly LabelRequest[],
  lanes: LaneLayout,
): (options: PackOptions) => ContestPacking | null {
  const arriving = group(model.arrows, ({ end }) => end.step);
  const leaving = group(model.arrows, ({ sent }) => sent.step);
  const noted = group(model.notes, ({ at }) => at.step);
  const reserved = group(requests, ({ step }) => step);
  const contents = getMoments(model).map(({ step }) => {
    const ending = arriving.get(step) ?? [];
    const notes = noted.get(step) ?? [];
    const due = reserved.get(step) ?? [];
    const markWidths = due
      .filter(({ kind }) => kind === 'mark')
      .map((mark) => mark.getCandidates(() => 0)[0]?.width ?? 0);
    const getLanes = (counts: (arrow: TimelineArrow) => boolean): readonly number[] => [
      ...ending.filter((arrow) => counts(arrow) && arrow.status !== 'dropped').map(({ to }) => to),
      ...(leaving.get(step) ?? []).filter(counts).map(({ from }) => from),
      ...notes.map(({ lane }) => lane),
    ];
    return {
      step,
      ending,
      due,
      halfWidth: Math.max(0, ...markWidths) / 2,
      notes,
      touched: getLanes(() => true),
      stronglyTouched: getLanes(({ focus }) => focus !== 'past'),
      // A cross says little if it only shows that a crashed server gets no messages.
      hasPaleCrosses: notes.length === 0 && ending.every(({ focus }) => focus === 'past'),
      crossYs: [
        ...ending
          .filter(({ status }) => status === 'dropped')
          .map((arrow) => getCrossY(arrow, lanes)),
        ...notes.filter(({ isCrash }) => isCrash).map(({ lane }) => lanes.yOf(lane)),
      ],
    };
  });

  return ({ width, hop, planned }) => {
    const xs = new Map<number, number>();
    const xOf: StepScale = (step) => xs.get(step) ?? 0;
    const laneEnds = new Map<number, number>();
    const labels: PlacedLabel[] = [];
    const crosses: (Box & { readonly isPale: boolean })[] = [];
    let x = CROSS_RADIUS;

    function isFree(box: Box, isMark: boolean): boolean {
      const isInside =
        box.x >= 0 &&
        box.x + box.width <= width &&
        box.y >= 0 &&
        box.y + box.height <= lanes.bottom + 0.01;
      return (
        isInside &&
        !overlapsAny(box, labels) &&
        !crosses.some((cross) => (isMark || !cross.isPale) && boxesOverlap(box, cross))
      );
    }

    function place(request: LabelRequest): boolean {
      const candidates = request.getCandidates(xOf);
      const candidate = candidates.findIndex((box) => isFree(box, request.kind === 'mark'));
      const box = candidates[candidate];
      if (box) labels.push({ request, box, candidate, cost: 0 });
      return box !== undefined;
    }

    /** A flat arrow in flight would pass through the last mark on its receiver's lane. */
    function grazesMark(arrow: TimelineArrow): boolean {
      if (arrow.status !== 'pending' || arrow.from === arrow.to) return false;
      const marks = labels.filter(({ request }) => request.kind === 'mark');
      const placed = placeContestArrow(arrow, xOf, lanes, marks);
      return marks.some(
        ({ request, box }) => request.note?.lane === arrow.to && segmentCrossesBox(placed, box),
      );
    }

    /** Places all of a step at `x`, or nothing. */
    function tryStep({
      step,
      ending,
      due,
      crossYs,
      hasPaleCrosses,
    }: (typeof contents)[number]): boolean {
      xs.set(step, x);
      if (hop >= ROOMY_HOP && ending.some(grazesMark)) return false;
      const added = crossYs.map((y) => ({
        x: x - CROSS_RADIUS,
        y: y - CROSS_RADIUS,
        width: 2 * CROSS_RADIUS,
        height: 2 * CROSS_RADIUS,
        isPale: hasPaleCrosses,
      }));
      const obstacles = hasPaleCrosses
        ? labels.filter(({ request }) => request.kind === 'mark')
        : labels;
      if (added.some((cross) => overlapsAny(cross, obstacles))) return false;
      const labelCount = labels.length;
      crosses.push(...added);
      if (due.every(place)) return true;
      labels.length = labelCount;
      crosses.length -= added.length;
      return false;
    }

    for (const content of contents) {
      const { step, ending, notes, halfWidth } = content;
      // A message in flight points to where it will arrive, which may be before one that was sent earlier.
      const arrival = ending[0]?.status === 'pending' ? planned?.get(step) : undefined;
      if (arrival !== undefined) {
        xs.set(step, arrival);
        continue;
      }
      // In a crowded picture, a pale arrow may end behind a mark.
      const touched = hop < CROWDED_HOP ? content.stronglyTouched : content.touched;
      const hasMark = halfWidth > 0;
      // An arrow that leaves the lane itself, and not a mark, needs room to get clear of the next mark.
      const reach = hasMark
        ? halfWidth + CLEARANCE
        : hop * SHARES.departure * Number(notes.length > 0);
      x = Math.max(
        x + hop * (hasMark ? SHARES.mark : SHARES.step),
        planned?.get(step) ?? 0,
        ...touched.map((lane) => (laneEnds.get(lane) ?? 0) + halfWidth + (hasMark ? 0.05 : 0)),
        ...ending.map((arrow) => xOf(arrow.sent.step) + hop * getShareOfHop(arrow)),
      );
      while (x <= width && !tryStep(content)) x += NUDGE;
      if (x > width) return null;
      for (const lane of touched) laneEnds.set(lane, x + reach);
    }
    return { xs, hop, labels, crosses: crosses.filter(({ isPale }) => !isPale) };
  };
}

function getShareOfHop({ focus, category, status }: TimelineArrow): number {
  if (focus === 'past') return SHARES.paleArrow;
  const isShort = category === 'request' || category === 'reply' || status === 'dropped';
  return isShort ? SHARES.shortArrow : 1;
}

/** An arrow begins and ends at the edge of a mark, so that its head stays in sight. */
export function placeContestArrow(
  arrow: TimelineArrow,
  xOf: StepScale,
  lanes: LaneLayout,
  marks: readonly PlacedLabel[],
): PlacedArrow {
  const findMark = (lane: number, { step }: Moment): Size =>
    marks.find(({ request }) => request.step === step && request.note?.lane === lane)?.box ?? {
      width: 0,
      height: 0,
    };
  const start = findMark(arrow.from, arrow.sent);
  const end = findMark(arrow.to, arrow.end);
  const placed = placeArrow(arrow, xOf, lanes);
  const { x1, y1, x2, y2 } = placed;
  if (arrow.from === arrow.to)
    return { ...placed, x1: Math.min(x2, x1 + start.width / 2), x2: x2 - end.width / 2 };
  const getOffset = ({ height }: Size): number => (height > 0 ? height / 2 + MARK_BORDER : 0);
  const direction = Math.sign(y2 - y1);
  return {
    ...placed,
    y1: y1 + direction * getOffset(start),
    y2: arrow.status === 'dropped' ? getCrossY(arrow, lanes) : y2 - direction * getOffset(end),
  };
}
