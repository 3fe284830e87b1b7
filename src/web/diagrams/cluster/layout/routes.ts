/*
 * Lists the routes that an arrow can take between two nodes of the cluster diagram: parallel
 * straight lines, and curves for when the straight lines are occupied.
 */

import { cross, range } from 'd3-array';
import { clamp, type Point, type Size } from '#lib/geometry';
import {
  type CenteredBox,
  containsPoint,
  getDirection,
  getEdgePoint,
  interpolate,
  movePoint,
  type Path,
} from './geometry.ts';
import { CLIENT } from './nodeLayout.ts';

type Segment = readonly [Point, Point];

export interface Route {
  readonly path: Path;
  /**
   * How much worse this route is than the preferred one. A cost of 1 is about as bad as a detour of
   * 1 em.
   */
  readonly cost: number;
}

export interface RouteRoom {
  readonly bounds: Size;
  /** Whether the servers are arranged in one group per role, instead of in a ring. */
  readonly hasRoleGroups: boolean;
}

/**
 * The gap between a server or client and the end of an arrow, in em. It keeps the arrow off the
 * outline of a highlighted card.
 */
const ARROW_GAP = 0.3;
const CORNER_MARGIN = 0.6;
/**
 * The sideways offsets to try for a straight arrow. They range from -1, at one edge of the two
 * nodes that it connects, to 1 at the opposite edge.
 */
const SIDES = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8];
const SIDE_COST = 4;
/**
 * The heights at which an arrow may meet the facing edges of two server cards, from -1 at a card's
 * top to 1 at its bottom.
 */
const FACING_SIDES = [0, -0.7, 0.7];
const MIN_FACING_GAP = 4;
const FACING_COST = 8;
const CURVE_COST = 10;
/**
 * The curved routes to try for an arrow, lowest penalty first. `along` is the position of the
 * curve's apex as a fraction of the link's length, and `aside` is its distance from the link in em.
 */
const BENDS = cross(
  [0.5, 0.2, 0.8],
  [2, 3.5, 5, 6.5, 8, 10, 12, 15].flatMap((bend) => [bend, -bend]),
)
  .map(([along, aside]) => ({
    along,
    aside,
    cost: CURVE_COST + Math.abs(aside) + 20 * Math.abs(along - 0.5),
  }))
  .sort((a, b) => a.cost - b.cost);
const SEGMENTS = 16;
const LOOP_LENGTHS = [3, 4.5, 6.5, 9];
const LOOP_DIRECTIONS = 12;
const LOOP_RADIUS = 1;

/**
 * Returns the point on a server's card that a line from a client aims at. If possible, the point is
 * chosen so that the line is exactly horizontal or vertical. Returns `anchor` if there is no such
 * point, or if `other` is not a client.
 */
function alignAnchor(anchor: Point, card: CenteredBox, other: CenteredBox, start: Point): Point {
  if (card.isRound || other.height > CLIENT.height) return anchor;
  const aligned = [
    { x: card.x, y: start.y },
    { x: start.x, y: card.y },
  ];
  return aligned.find((point) => containsPoint(card, point, -ARROW_GAP)) ?? anchor;
}

function join(from: CenteredBox, to: CenteredBox, [a, b]: Segment, gap: number): Segment {
  const start = alignAnchor(a, from, to, b);
  const end = alignAnchor(b, to, from, a);
  return [getEdgePoint(from, end, gap, start), getEdgePoint(to, start, gap, end)];
}

export const getCore = (box: CenteredBox): CenteredBox => box.core ?? box;

/**
 * Returns the line segment that represents the network link between two servers or clients, from
 * edge to edge.
 */
export const getLinkLine = (a: CenteredBox, b: CenteredBox): Segment =>
  join(a, b, [getCore(a), getCore(b)], 0);

/**
 * The unit vector at right angles to the link from `a` to `b` that points away from the diagram's
 * middle. It stays the same if `a` and `b` are swapped.
 */
function getOutwards(a: Point, b: Point, bounds: Size): Point {
  const { x: dx, y: dy } = getDirection(a, b);
  const middle = interpolate(a, b, 0.5);
  const offCenter = -dy * (middle.x - bounds.width / 2) + dx * (middle.y - bounds.height / 2);
  const sign = Math.sign(Math.abs(offCenter) > 0.01 ? offCenter : -dx - dy / 10);
  return { x: -dy * sign, y: dx * sign };
}

/**
 * Returns a straight path for an arrow between two servers or clients.
 * @param side the path's sideways offset, from -1 at the nodes' edge nearest to the diagram's
 *   centre to 1 at their outer edge
 */
export function getStraightRoute(
  from: CenteredBox,
  to: CenteredBox,
  side: number,
  bounds: Size,
): Path {
  const outwards = getOutwards(getCore(from), getCore(to), bounds);
  function getAnchor(box: CenteredBox): Point {
    if (box.isRound) return movePoint(box, outwards, (side * box.width) / 2);
    const corner = { x: Math.sign(outwards.x) * box.width, y: Math.sign(outwards.y) * box.height };
    return movePoint(box, corner, side / 2);
  }
  return join(from, to, [getAnchor(getCore(from)), getAnchor(getCore(to))], ARROW_GAP);
}

/**
 * Yields the possible routes for an arrow between two nodes, lowest penalty first. It is a
 * generator because most searches need only the first few.
 */
export function* listRoutes(
  from: CenteredBox,
  to: CenteredBox,
  preferredSide: number,
  { bounds, hasRoleGroups }: RouteRoom,
): Generator<Route> {
  if (from === to) return yield* listLoops(from);
  const getCost = (side: number): number => SIDE_COST * Math.abs(side - preferredSide);
  const sides = [...new Set([preferredSide, ...SIDES])].sort((a, b) => getCost(a) - getCost(b));
  for (const [i, side] of sides.entries()) {
    yield { path: getStraightRoute(from, to, side, bounds), cost: getCost(side) };
    const vertical = i === 1 && getVerticalRoute(from, to, bounds);
    if (vertical) yield { path: vertical, cost: getCost(side) };
  }
  if (hasRoleGroups)
    for (const path of listFacingRoutes(from, to)) yield { path, cost: FACING_COST };

  const link = getLinkLine(from, to);
  const outwards = getOutwards(from, to, bounds);
  for (const { along, aside, cost } of BENDS) {
    const apex = movePoint(interpolate(...link, along), outwards, aside);
    const isOutside = Math.min(apex.x, apex.y, bounds.width - apex.x, bounds.height - apex.y) < 0;
    if (isOutside || containsPoint(from, apex, 1) || containsPoint(to, apex, 1)) continue;
    yield { path: getCurve(from, to, apex), cost };
  }
}

/**
 * Returns a vertical path between two server cards, as near to the diagram's centre as the cards
 * allow. In a narrow ring, this path passes between the other cards. Null if one card is not above
 * the other.
 */
function getVerticalRoute(from: CenteredBox, to: CenteredBox, bounds: Size): Path | null {
  const reach = from.width / 2 - CORNER_MARGIN;
  const min = Math.max(from.x, to.x) - reach;
  const max = Math.min(from.x, to.x) + reach;
  if (from.isRound || from.width !== to.width || min > max) return null;
  const x = clamp(bounds.width / 2, min, max);
  const sign = Math.sign(to.y - from.y);
  return [
    { x, y: from.y + sign * (from.height / 2 + ARROW_GAP) },
    { x, y: to.y - sign * (to.height / 2 + ARROW_GAP) },
  ];
}

/**
 * Returns straight paths between the facing edges of two server cards in different columns. Other
 * slanted paths would cut across the corners of neighbouring cards.
 */
function listFacingRoutes(from: CenteredBox, to: CenteredBox): readonly Path[] {
  const gap = Math.abs(to.x - from.x) - (from.width + to.width) / 2;
  if (from.isRound || to.isRound || gap < MIN_FACING_GAP) return [];
  const getEnd = (box: CenteredBox, other: CenteredBox, side: number): Point => ({
    x: box.x + Math.sign(other.x - box.x) * (box.width / 2 + ARROW_GAP),
    y: box.y + (side * box.height) / 2,
  });
  return cross(FACING_SIDES, FACING_SIDES, (start, end) => [
    getEnd(from, to, start),
    getEnd(to, from, end),
  ]);
}

/**
 * Returns a quadratic curve from the edge of `from` to the edge of `to` that passes through `apex`.
 */
function getCurve(from: CenteredBox, to: CenteredBox, apex: Point): Path {
  const start = getEdgePoint(from, apex, ARROW_GAP);
  const end = getEdgePoint(to, apex, ARROW_GAP);
  const control = interpolate(interpolate(start, end, 0.5), apex, 2);
  return range(SEGMENTS + 1).map((i) => {
    const t = i / SEGMENTS;
    return interpolate(interpolate(start, control, t), interpolate(control, end, t), t);
  });
}

function* listLoops(node: CenteredBox): Generator<Route> {
  for (const [cost, length] of LOOP_LENGTHS.entries())
    for (const i of range(LOOP_DIRECTIONS)) {
      const angle = (2 * Math.PI * i) / LOOP_DIRECTIONS;
      yield { path: getLoop(node, { x: Math.cos(angle), y: Math.sin(angle) }, length), cost };
    }
}

/**
 * Returns the path of a message that a node sends to itself: half an ellipse that leaves the node
 * in `direction` and comes back.
 */
function getLoop(node: CenteredBox, direction: Point, length: number): Path {
  function getEnd(side: number): Point {
    const anchor = movePoint(node, { x: -direction.y, y: direction.x }, side * LOOP_RADIUS);
    return getEdgePoint(node, movePoint(anchor, direction, 2 * node.width), ARROW_GAP, anchor);
  }
  const start = getEnd(1);
  const middle = interpolate(start, getEnd(-1), 0.5);
  return range(SEGMENTS + 1).map((i) => {
    const angle = (Math.PI * i) / SEGMENTS;
    return movePoint(
      interpolate(middle, start, Math.cos(angle)),
      direction,
      length * Math.sin(angle),
    );
  });
}
