import type { Bounds, Point } from '../../lib/geometry';
import type { ArrowSegment } from './nearestSegment';

/** An arrowhead that needs a label. */
export interface ArrowLabelRequest {
  readonly id: number;
  readonly head: Point;
  /** 1 when the arrow comes from above, -1 from below. */
  readonly side: 1 | -1;
  readonly width: number;
}

/** The left end of the label's baseline, relative to the arrowhead. */
export interface ArrowLabelOffset {
  readonly dx: number;
  readonly dy: number;
}

export interface LabelMetrics {
  readonly height: number;
  readonly iconRadius: number;
}

/**
 * Places as many labels as fit. Requests come in the order in which their arrows ended and earlier
 * labels keep their positions, so nothing jumps as time advances. A label is removed only if a
 * later arrowhead covers it. At most one line may pass behind a label.
 */
export function placeLabels(
  requests: readonly ArrowLabelRequest[],
  taken: readonly Bounds[],
  lines: readonly ArrowSegment[],
  metrics: LabelMetrics,
): ReadonlyMap<number, ArrowLabelOffset> {
  const labels = createGrid();
  const heads = createGrid();
  for (const box of taken) labels.add(box);
  const placed = new Map<number, { place: ArrowLabelOffset; box: Bounds }>();
  for (const request of requests) {
    const best = findBestOffset(request, metrics, (box) => {
      if (labels.hits(box) || heads.hits(box)) return Number.POSITIVE_INFINITY;
      return countCrossings(box, request.id, lines);
    });
    heads.add(headBox(request, metrics));
    if (!best) continue;
    labels.add(best.box);
    placed.set(request.id, best);
  }
  const clear = [...placed].filter(([, { box }]) => !heads.hits(box));
  return new Map(clear.map(([id, { place }]) => [id, place]));
}

const MAX_CROSSED = 1;

function findBestOffset(
  request: ArrowLabelRequest,
  metrics: LabelMetrics,
  getPenalty: (box: Bounds) => number,
) {
  let best: { place: ArrowLabelOffset; box: Bounds } | null = null;
  let lowestPenalty = MAX_CROSSED + 1;
  for (const place of candidates(request, metrics)) {
    const box = getLabelBox(request, place, metrics);
    const penalty = getPenalty(box);
    if (penalty >= lowestPenalty) continue;
    best = { place, box };
    lowestPenalty = penalty;
    if (lowestPenalty === 0) break;
  }
  return best;
}

/** Prefers the left (past) and the far side of the lane, where nothing new can appear. */
function candidates(
  { side, width }: ArrowLabelRequest,
  { height, iconRadius }: LabelMetrics,
): ArrowLabelOffset[] {
  const right = iconRadius + 3;
  const left = -iconRadius - 3 - width;
  const [near, far] = side > 0 ? [-4, height] : [height, -4];
  return [
    { dx: left, dy: far },
    { dx: right, dy: near },
    { dx: right, dy: far },
    { dx: left, dy: near },
  ];
}

/**
 * A moving head has its label on the right (future), which is still empty. `iconWidth` is the width
 * of any icon in between.
 */
export function getMovingLabelOffset(
  { height, iconRadius }: LabelMetrics,
  iconWidth = 0,
): ArrowLabelOffset {
  return { dx: iconRadius + 4 + iconWidth, dy: height / 3 };
}

function headBox({ head }: ArrowLabelRequest, { iconRadius }: LabelMetrics): Bounds {
  return {
    left: head.x - iconRadius,
    right: head.x + iconRadius,
    top: head.y - iconRadius,
    bottom: head.y + iconRadius,
  };
}

export function getLabelBox(
  { head, width }: Pick<ArrowLabelRequest, 'head' | 'width'>,
  { dx, dy }: ArrowLabelOffset,
  { height }: LabelMetrics,
): Bounds {
  const left = head.x + dx;
  const bottom = head.y + dy + 2;
  return { left, right: left + width, top: bottom - height, bottom };
}

const GRID_COLUMN_WIDTH = 64;

/** A spatial index by column, so that each box is compared only with its neighbours. */
function createGrid() {
  const columns = new Map<number, Bounds[]>();
  function columnsOf({ left, right }: Bounds): number[] {
    const first = Math.floor(left / GRID_COLUMN_WIDTH);
    return Array.from(
      { length: Math.floor(right / GRID_COLUMN_WIDTH) - first + 1 },
      (_, i) => first + i,
    );
  }
  return {
    add(box: Bounds) {
      for (const column of columnsOf(box)) {
        const others = columns.get(column);
        if (others) others.push(box);
        else columns.set(column, [box]);
      }
    },
    hits: (box: Bounds) =>
      columnsOf(box).some((column) => columns.get(column)?.some((other) => overlap(box, other))),
  };
}

function overlap(a: Bounds, b: Bounds): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function segmentCrossesBox(
  { from, to }: ArrowSegment,
  { left, right, top, bottom }: Bounds,
): boolean {
  if (Math.max(from.x, to.x) < left || Math.min(from.x, to.x) > right) return false;
  if (Math.max(from.y, to.y) < top || Math.min(from.y, to.y) > bottom) return false;
  // The line crosses the box unless all corners are on the same side of it.
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const side = (x: number, y: number) => Math.sign(dx * (y - from.y) - dy * (x - from.x));
  const sides = side(left, top) + side(right, top) + side(left, bottom) + side(right, bottom);
  return Math.abs(sides) < 4;
}

/** Stops counting once the limit is exceeded. */
function countCrossings(box: Bounds, own: number, lines: readonly ArrowSegment[]): number {
  let count = 0;
  for (const line of lines) {
    if (line.id === own || !segmentCrossesBox(line, box)) continue;
    count++;
    if (count > MAX_CROSSED) break;
  }
  return count;
}
