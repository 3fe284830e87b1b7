import type { Point, Size } from '../../../lib/geometry';

export const addVectors = (a: Point, b: Point): Point => ({ x: a.x + b.x, y: a.y + b.y });
export const subtractVectors = (a: Point, b: Point): Point => ({ x: a.x - b.x, y: a.y - b.y });
export const scaleVector = (a: Point, k: number): Point => ({ x: a.x * k, y: a.y * k });
export const vectorLength = ({ x, y }: Point): number => Math.hypot(x, y);
export const interpolatePoints = (a: Point, b: Point, t: number): Point =>
  addVectors(scaleVector(a, 1 - t), scaleVector(b, t));

/** The zero vector is returned unchanged. */
export function normalizeVector(a: Point): Point {
  const length = vectorLength(a);
  return length === 0 ? a : scaleVector(a, 1 / length);
}

export function centroid(points: readonly Point[]): Point {
  const sum = points.reduce(addVectors, { x: 0, y: 0 });
  return scaleVector(sum, 1 / Math.max(1, points.length));
}

/** Where the ray from a box's centre towards `aim` leaves the box. */
export function getBoxExitPoint(center: Point, { width, height }: Size, aim: Point): Point {
  const { x, y } = subtractVectors(aim, center);
  if (x === 0 && y === 0) return center;
  const t = Math.min(width / 2 / Math.abs(x), height / 2 / Math.abs(y));
  return addVectors(center, scaleVector({ x, y }, t));
}

/** Moves the edge point `from` clockwise along the box's perimeter by the distance `along`. */
export function moveAlongBoxEdge(
  center: Point,
  { width, height }: Size,
  from: Point,
  along: number,
): Point {
  const [left, top] = [center.x - width / 2, center.y - height / 2];
  const [x, y] = [from.x - left, from.y - top];
  const perimeter = 2 * (width + height);
  // Clockwise from the upper left corner: top, right, bottom, left.
  const near = (a: number, b: number) => Math.abs(a - b) < 1e-6;
  const start = near(y, 0)
    ? x
    : near(x, width)
      ? width + y
      : near(y, height)
        ? 2 * width + height - x
        : perimeter - y;
  const s = (((start + along) % perimeter) + perimeter) % perimeter;
  if (s <= width) return { x: left + s, y: top };
  if (s <= width + height) return { x: left + width, y: top + s - width };
  if (s <= 2 * width + height) return { x: left + 2 * width + height - s, y: top + height };
  return { x: left, y: top + perimeter - s };
}

/** The outward unit normal at a point on a box's edge. */
export function getBoxEdgeNormal(center: Point, { width, height }: Size, edge: Point): Point {
  const { x, y } = subtractVectors(edge, center);
  if (Math.abs(x) / width > Math.abs(y) / height) return { x: Math.sign(x), y: 0 };
  return { x: 0, y: Math.sign(y) };
}

/** Where the ray from `from` through `through` meets the edge of the canvas. */
export function getCanvasExitPoint(from: Point, through: Point, { width, height }: Size): Point {
  const { x, y } = subtractVectors(through, from);
  const reach = (delta: number, start: number, end: number) =>
    delta === 0 ? Number.POSITIVE_INFINITY : ((delta > 0 ? end : 0) - start) / delta;
  const t = Math.min(reach(x, from.x, width), reach(y, from.y, height));
  return Number.isFinite(t) ? addVectors(from, scaleVector({ x, y }, t)) : from;
}

/** Whether two boxes of the same size are at least `gap` apart, horizontally or vertically. */
export function areBoxesApart(a: Point, b: Point, { width, height }: Size, gap: number): boolean {
  return Math.abs(a.x - b.x) >= width + gap || Math.abs(a.y - b.y) >= height + gap;
}
