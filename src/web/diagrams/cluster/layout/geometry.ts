import { range } from 'd3-array';
import { polygonContains, polygonHull } from 'd3-polygon';
import {
  boxesOverlap,
  clamp,
  getBoxAround,
  type Point,
  type Size,
  segmentCrossesBox,
} from '#lib/geometry';

// All lengths in the cluster diagram are in em.

/**
 * The bounding box of a server, client or label in the cluster diagram. `x` and `y` are its centre.
 */
export interface CenteredBox extends Point, Size {
  /**
   * Whether the box contains a circle. Arrows then end at the circle's edge instead of the box's.
   */
  readonly isRound?: boolean;
  /**
   * The part of a server's card that is shown however many rows the card has. Arrows aim at this
   * part, so that they do not move when the card grows.
   */
  readonly core?: CenteredBox;
}

export type Path = readonly Point[];

export const distance = (a: Point, b: Point): number =>
  Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

export const interpolate = (a: Point, b: Point, t: number): Point => ({
  x: a.x + (b.x - a.x) * t,
  y: a.y + (b.y - a.y) * t,
});

export const movePoint = ({ x, y }: Point, direction: Point, length: number): Point => ({
  x: x + direction.x * length,
  y: y + direction.y * length,
});

/** The unit vector from `a` to `b`. */
export function getDirection(a: Point, b: Point): Point {
  const length = distance(a, b) || 1;
  return { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

const ORIGIN: Point = { x: 0, y: 0 };

/**
 * Whether two boxes overlap, or are closer than `gap`. It compares their centres, because comparing
 * edges would round differently on the two sides of a symmetric diagram.
 */
export function centeredBoxesOverlap(a: CenteredBox, b: CenteredBox, gap = 0): boolean {
  const offset = { x: Math.abs(a.x - b.x), y: Math.abs(a.y - b.y), width: 0, height: 0 };
  const jointSize = { width: a.width + b.width, height: a.height + b.height };
  return boxesOverlap(offset, getBoxAround(ORIGIN, jointSize), gap);
}

/** The distance from a box's edge to the nearest of the other boxes. */
export function getGap(box: CenteredBox, others: readonly CenteredBox[]): number {
  let squared = Number.POSITIVE_INFINITY;
  for (const { x, y, width, height } of others) {
    const dx = Math.max(0, Math.abs(x - box.x) - (width + box.width) / 2);
    const dy = Math.max(0, Math.abs(y - box.y) - (height + box.height) / 2);
    squared = Math.min(squared, dx * dx + dy * dy);
  }
  return Math.sqrt(squared);
}

export const growBox = (
  { x, y, width, height, isRound = false }: CenteredBox,
  margin: number,
): CenteredBox => ({
  x,
  y,
  width: width + 2 * margin,
  height: height + 2 * margin,
  isRound,
});

export const containsPoint = (box: CenteredBox, { x, y }: Point, margin = 0): boolean =>
  Math.abs(box.x - x) < box.width / 2 + margin && Math.abs(box.y - y) < box.height / 2 + margin;

/** The box of this size nearest to `center` that lies within the bounds. */
export const fitBox = (
  center: Point,
  { width, height }: Size,
  bounds: Size,
  margin = 0,
): CenteredBox => ({
  x: clamp(center.x, width / 2 + margin, bounds.width - width / 2 - margin),
  y: clamp(center.y, height / 2 + margin, bounds.height - height / 2 - margin),
  width,
  height,
});

/**
 * Returns the point at which a line from `start` to `towards` leaves a box that has been enlarged
 * by `margin`. `start` must be inside the box, and defaults to its centre.
 */
export function getEdgePoint(
  box: CenteredBox,
  towards: Point,
  margin = 0,
  start: Point = box,
): Point {
  const direction = getDirection(start, towards);
  if (box.isRound) {
    const along = (start.x - box.x) * direction.x + (start.y - box.y) * direction.y;
    const squared = (box.width / 2 + margin) ** 2 - distance(start, box) ** 2 + along ** 2;
    return movePoint(start, direction, Math.sqrt(squared) - along);
  }
  const getReach = (axis: 'x' | 'y', length: number): number =>
    (length / 2 + margin - Math.sign(direction[axis]) * (start[axis] - box[axis])) /
    Math.abs(direction[axis]);
  const reach = Math.min(
    getReach('x', box.width),
    getReach('y', box.height),
    distance(start, towards),
  );
  return movePoint(start, direction, reach);
}

/**
 * The signed area of the triangle of `a`, `b` and a point, doubled. Its sign says on which side of
 * the line from `a` to `b` the point lies.
 */
const getSide = (a: Point, b: Point, { x, y }: Point): number =>
  (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);

/** Where the straight line between a path's ends crosses another path. */
export function findCrossing(path: Path, other: Path): Point | null {
  const start = path[0] as Point;
  const end = path.at(-1) as Point;
  for (let i = 1; i < other.length; i++) {
    const a = other[i - 1] as Point;
    const b = other[i] as Point;
    const startSide = getSide(a, b, start);
    const endSide = getSide(a, b, end);
    const passesBetween = getSide(start, end, a) * getSide(start, end, b) <= 0;
    if (passesBetween && startSide * endSide < 0)
      return interpolate(start, end, startSide / (startSide - endSide));
  }
  return null;
}

export const isLevel = (a: Point, b: Point): boolean => Math.abs(a.y - b.y) < 0.01;

export const getPathLength = (path: Path): number =>
  path.reduce((length, point, i) => length + distance(path[i - 1] ?? point, point), 0);

/**
 * Whether a path crosses a box. Coordinates are taken relative to the box's centre, so that
 * rounding errors are the same on both sides of a symmetric diagram.
 */
export function pathCrossesBox(path: Path, centered: CenteredBox): boolean {
  const { x, y } = centered;
  const box = getBoxAround(ORIGIN, centered);
  for (let i = 1; i < path.length; i++) {
    const a = path[i - 1] as Point;
    const b = path[i] as Point;
    const segment = { x1: a.x - x, y1: a.y - y, x2: b.x - x, y2: b.y - y };
    if (segmentCrossesBox(segment, box)) return true;
  }
  return false;
}

/**
 * Returns the point at fraction `t` (0 to 1) along a path. Every segment counts equally, whatever
 * its length.
 */
export function getPointOnPath(path: readonly Point[], t: number): Point {
  const position = clamp(t, 0, 1) * (path.length - 1);
  const i = Math.min(path.length - 2, Math.floor(position));
  return interpolate(path[i] as Point, path[i + 1] as Point, position - i);
}

/**
 * Returns the part of a path from its start up to fraction `t` (0 to 1). Every segment counts
 * equally, whatever its length.
 */
export const getPathUpTo = (path: Path, t: number): Path => [
  ...path.slice(0, Math.floor(t * (path.length - 1)) + 1),
  getPointOnPath(path, t),
];

export const toSvgPath = (path: readonly Point[]): string =>
  `M${path.map(({ x, y }) => `${x.toFixed(2)} ${y.toFixed(2)}`).join('L')}`;

const BOX_CORNERS = [-0.5, 0.5].flatMap((x) => [-0.5, 0.5].map((y) => ({ x, y })));
const DISC_CORNERS = range(0, 2 * Math.PI, Math.PI / 16).map((angle) => ({
  x: Math.cos(angle) / 2,
  y: Math.sin(angle) / 2,
}));

/** The corners of the boxes' convex hull, in order. */
export function getConvexHull(boxes: readonly CenteredBox[]): readonly Point[] {
  const corners = boxes.flatMap(({ x, y, width, height, isRound }) =>
    (isRound ? DISC_CORNERS : BOX_CORNERS).map((corner) =>
      toPair({ x: x + corner.x * width, y: y + corner.y * height }),
    ),
  );
  const counterclockwise = polygonHull(corners) ?? [];
  return counterclockwise.toReversed().map(([x, y]) => ({ x, y }));
}

export const isInHull = (hull: readonly Point[], point: Point): boolean =>
  hull.length > 0 && polygonContains(hull.map(toPair), toPair(point));

const toPair = ({ x, y }: Point): [number, number] => [x, y];
