import { polygonContains, polygonHull } from 'd3-polygon';
import type { Point, Size } from '../../../lib/geometry';
import { clamp } from '../../../lib/geometry';

// All lengths in the cluster diagram are in em.

/** `x` and `y` are the centre. */
export type CenteredBox = Point & Size;

export const distance = (a: Point, b: Point): number =>
  Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

export const interpolate = (a: Point, b: Point, t: number): Point => ({
  x: a.x + (b.x - a.x) * t,
  y: a.y + (b.y - a.y) * t,
});

/** The unit vector from `a` to `b`. */
export function getDirection(a: Point, b: Point): Point {
  const length = distance(a, b) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

export const centeredBoxesOverlap = (a: CenteredBox, b: CenteredBox, gap = 0): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;

export const growBox = (box: CenteredBox, margin: number): CenteredBox => ({
  ...box,
  width: box.width + 2 * margin,
  height: box.height + 2 * margin,
});

export const containsPoint = (box: CenteredBox, { x, y }: Point, margin = 0): boolean =>
  Math.abs(box.x - x) < box.width / 2 + margin && Math.abs(box.y - y) < box.height / 2 + margin;

/** The box of this size nearest to `center` that lies within the bounds. */
export const fitBox = (center: Point, { width, height }: Size, bounds: Size): CenteredBox => ({
  x: clamp(center.x, width / 2, bounds.width - width / 2),
  y: clamp(center.y, height / 2, bounds.height - height / 2),
  width,
  height,
});

/** Where the line from a box's centre towards a point leaves the box, plus a margin. */
export function getEdgePoint(box: CenteredBox, towards: Point, margin = 0): Point {
  const t = Math.min(
    (box.width / 2 + margin) / Math.max(1e-6, Math.abs(towards.x - box.x)),
    (box.height / 2 + margin) / Math.max(1e-6, Math.abs(towards.y - box.y)),
    1,
  );
  return interpolate(box, towards, t);
}

export function pathCrossesBox(path: readonly Point[], box: CenteredBox): boolean {
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1] as Point;
    const b = path[i] as Point;
    // Separating axis test, on the box's two axes and the segment's normal.
    const dx = (b.x - a.x) / 2;
    const dy = (b.y - a.y) / 2;
    const x = a.x + dx - box.x;
    const y = a.y + dy - box.y;
    if (
      Math.abs(x) < box.width / 2 + Math.abs(dx) &&
      Math.abs(y) < box.height / 2 + Math.abs(dy) &&
      Math.abs(dx * y - dy * x) <= (box.width * Math.abs(dy) + box.height * Math.abs(dx)) / 2
    )
      return true;
  }
  return false;
}

/** The point at fraction `t` of a path's segments. */
export function getPointOnPath(path: readonly Point[], t: number): Point {
  const position = clamp(t, 0, 1) * (path.length - 1);
  const i = Math.min(path.length - 2, Math.floor(position));
  return interpolate(path[i] as Point, path[i + 1] as Point, position - i);
}

export const toSvgPath = (path: readonly Point[]): string =>
  `M${path.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`).join('L')}`;

/** The corners of the boxes' convex hull, in order. */
export function getConvexHull(boxes: readonly CenteredBox[]): readonly Point[] {
  const corners = boxes.flatMap(({ x, y, width, height }) =>
    [-0.5, 0.5].flatMap((across) =>
      [-0.5, 0.5].map((down) => toPair({ x: x + across * width, y: y + down * height })),
    ),
  );
  const counterclockwise = polygonHull(corners) ?? [];
  return counterclockwise.toReversed().map(([x, y]) => ({ x, y }));
}

export const isInHull = (hull: readonly Point[], point: Point): boolean =>
  hull.length > 0 && polygonContains(hull.map(toPair), toPair(point));

const toPair = ({ x, y }: Point): [number, number] => [x, y];
