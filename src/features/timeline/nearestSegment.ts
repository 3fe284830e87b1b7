import type { Point } from '../../lib/geometry';

/** A straight piece of the arrow of message `id`, for hit testing. */
export interface ArrowSegment {
  readonly id: number;
  readonly from: Point;
  readonly to: Point;
}

/** Null if none is within `maxDistance`. On a tie, the later segment wins. */
export function findNearestSegmentId(
  lines: readonly ArrowSegment[],
  point: Point,
  maxDistance: number,
): number | null {
  let best: number | null = null;
  let minSquaredDistance = maxDistance * maxDistance;
  for (const { id, from, to } of lines) {
    const distance = squaredDistance(point, from, to);
    if (distance > minSquaredDistance) continue;
    minSquaredDistance = distance;
    best = id;
  }
  return best;
}

function squaredDistance(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : ((point.x - from.x) * dx + (point.y - from.y) * dy) / length;
  const part = Math.max(0, Math.min(1, along));
  const [ex, ey] = [from.x + part * dx - point.x, from.y + part * dy - point.y];
  return ex * ex + ey * ey;
}
