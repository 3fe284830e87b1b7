import type { Point, Size } from '../../../lib/geometry';
import { clamp } from '../../../lib/geometry';
import { type CenteredBox, distance, getDirection, getEdgePoint } from './geometry';

/** A straight line from the edge of one node to the edge of another. */
export type Lane = readonly [Point, Point];

/** A shorter line between two cards is mostly hidden by a label. */
const SHORT_LINK = 13;
const ARROW_GAP = 0.15;
const CORNER_MARGIN = 0.6;
/** Keeps the arrows of a link's two directions apart. */
const LANE_OFFSET = 0.3;

const getCenterLine = (from: CenteredBox, to: CenteredBox, gap = 0): Lane => [
  getEdgePoint(from, to),
  getEdgePoint(to, from, gap),
];

/**
 * Where two cards stand diagonally and close, a longer line from the side of one to the top or bottom
 * of the other, on the outside of the ring.
 */
function getOuterLine(from: CenteredBox, to: CenteredBox, bounds: Size, gap = 0): Lane | null {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const isDiagonal =
    Math.abs(dx) > Math.max(from.width, to.width) / 2 + 3 &&
    Math.abs(dy) > Math.max(from.height, to.height) / 2 + 3;
  if (!isDiagonal || from.width !== to.width || distance(...getCenterLine(from, to)) > SHORT_LINK)
    return null;
  const side = (box: CenteredBox, sign: number, margin: number): Point => ({
    x: box.x + sign * Math.sign(dx) * (box.width / 2 + margin),
    y: box.y + (sign * Math.sign(dy) * box.height) / 8,
  });
  const end = (box: CenteredBox, sign: number, margin: number): Point => ({
    x: box.x,
    y: box.y + sign * Math.sign(dy) * (box.height / 2 + margin),
  });
  const getOffCenter = (box: Point) => Math.abs(box.x - bounds.width / 2);
  return getOffCenter(from) < getOffCenter(to)
    ? [side(from, 1, 0), end(to, -1, gap)]
    : [end(from, 1, 0), side(to, -1, gap)];
}

/** Between two cards that are partly above each other: a vertical line near the middle of the diagram. */
export function getVerticalLane(from: CenteredBox, to: CenteredBox, bounds: Size): Lane | null {
  const reach = from.width / 2 - CORNER_MARGIN;
  const [min, max] = [Math.max(from.x, to.x) - reach, Math.min(from.x, to.x) + reach];
  if (from.width !== to.width || min > max) return null;
  const x = clamp(bounds.width / 2, min, max);
  const sign = Math.sign(to.y - from.y);
  return [
    { x, y: from.y + (sign * from.height) / 2 },
    { x, y: to.y - sign * (to.height / 2 + ARROW_GAP) },
  ];
}

/** The line that stands for the link between two nodes. */
export const getLinkLine = (a: CenteredBox, b: CenteredBox, bounds: Size): Lane =>
  getOuterLine(a, b, bounds) ?? getCenterLine(a, b);

/** The lines that an arrow may take, best first. */
export function getLanes(from: CenteredBox, to: CenteredBox, bounds: Size): readonly Lane[] {
  const outer = getOuterLine(from, to, bounds, ARROW_GAP);
  const direction = getDirection(from, to);
  const offset = { x: -direction.y * LANE_OFFSET, y: direction.x * LANE_OFFSET };
  /** Where the lane leaves a box, going forwards (1) or backwards (-1). */
  const getExit = (box: CenteredBox, sign: number, gap: number): Point => {
    const reach = (axis: 'x' | 'y', length: number) =>
      (length / 2 + gap - sign * Math.sign(direction[axis]) * offset[axis]) /
      Math.abs(direction[axis]);
    const t = sign * Math.min(reach('x', box.width), reach('y', box.height));
    return { x: box.x + offset.x + t * direction.x, y: box.y + offset.y + t * direction.y };
  };
  return [...(outer ? [outer] : []), [getExit(from, 1, 0), getExit(to, -1, ARROW_GAP)]];
}
