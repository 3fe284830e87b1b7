import type { Point, Size } from '../../../lib/geometry';
import type { Address } from '../../../sim/address';
import { CLERK_ADDRESS_BASE } from '../../../sim/address';
import type { ClusterLayout } from './clusterLayout';
import {
  addVectors,
  getBoxEdgeNormal,
  getBoxExitPoint,
  interpolatePoints,
  moveAlongBoxEdge,
  normalizeVector,
  scaleVector,
  subtractVectors,
  vectorLength,
} from './vectors';

/**
 * A message's path: a quadratic Bézier curve between two card edges, bent so that the two
 * directions do not overlap.
 */
export interface Curve {
  readonly start: Point;
  readonly control: Point;
  readonly end: Point;
  /** Unit vector pointing away from the opposite direction's curve. */
  readonly normal: Point;
}

/**
 * A port is where a link meets a card. Ports are this fraction of the card's height apart;
 * `MAX_PORT_SPREAD` limits their total spread, as a fraction of half the card's perimeter.
 */
const PORT_SPACING = 0.22;
const MAX_PORT_SPREAD = 0.55;
export const FIRST_CLERK_ADDRESS = CLERK_ADDRESS_BASE + 1;
const DISTANCE_FROM_CARD = 9;
const BEND = 0.16;
const MAX_BEND = 34;
/** How far a loopback curve reaches from its card. */
const LOOP_LENGTH = 44;
const LOOP_HALF_WIDTH = 9;

export function curveBetween(layout: ClusterLayout, from: Address, to: Address): Curve {
  if (from === to) return getLoopbackCurve(layout, from);
  const start = getPort(layout, from, to, DISTANCE_FROM_CARD);
  const end = getPort(layout, to, from, DISTANCE_FROM_CARD);
  const delta = subtractVectors(end, start);
  const { x, y } = normalizeVector(delta);
  const side = { x: -y, y: x };
  const bend = Math.min(MAX_BEND, vectorLength(delta) * BEND);
  return {
    start,
    control: addVectors(interpolatePoints(start, end, 0.5), scaleVector(side, bend)),
    end,
    normal: side,
  };
}

/** The point where messages between `one` and `other` leave and enter the card of `one`. */
function getPort(layout: ClusterLayout, one: Address, other: Address, distance: number): Point {
  const { center, size, outside } = getNodeBox(layout, one);
  const target = getNodeBox(layout, other);
  const inRing = !outside && !target.outside;
  const edge = inRing
    ? moveAlongBoxEdge(
        center,
        size,
        getBoxExitPoint(center, size, layout.hub),
        getPortOffset(layout, one, other),
      )
    : getBoxExitPoint(center, size, target.center);
  return addVectors(edge, scaleVector(getBoxEdgeNormal(center, size, edge), distance));
}

/**
 * The port's clockwise offset from the middle of the card's inner edge. Ports are ordered by
 * destination, so that messages sent together start side by side.
 */
function getPortOffset(
  { centers, hub, card }: ClusterLayout,
  one: Address,
  other: Address,
): number {
  const middle = centers[one - 1] ?? hub;
  const inwards = subtractVectors(hub, middle);
  const others = centers.map((_, i) => i + 1).filter((server) => server !== one);
  const turnTo = (server: Address) =>
    angleBetween(inwards, subtractVectors(centers[server - 1] ?? hub, middle));
  const rank = others.filter((server) => turnTo(server) < turnTo(other)).length;
  const space = others.length > 1 ? getPortSpread({ centers, card }) / (others.length - 1) : 0;
  return (rank - (others.length - 1) / 2) * space;
}

/** The distance from a card's first port to its last. */
function getPortSpread({ centers, card }: Pick<ClusterLayout, 'centers' | 'card'>): number {
  const others = centers.length - 1;
  const space = Math.min(
    card.height * PORT_SPACING,
    ((card.width + card.height) * MAX_PORT_SPREAD) / others,
  );
  return (others - 1) * space;
}

/** Positive is clockwise on screen. */
function angleBetween(a: Point, b: Point): number {
  return Math.atan2(a.x * b.y - a.y * b.x, a.x * b.x + a.y * b.y);
}

interface NodeBox {
  readonly center: Point;
  readonly size: Size;
  /** True for clerks, which are outside the ring. */
  readonly outside: boolean;
}

function getNodeBox(
  { centers, clerks, hub, card, clerk }: ClusterLayout,
  address: Address,
): NodeBox {
  const server = centers[address - 1];
  if (server) return { center: server, size: card, outside: false };
  return { center: clerks[address - FIRST_CLERK_ADDRESS] ?? hub, size: clerk, outside: true };
}

/**
 * The loop for a server's messages to itself. It sits beside the ports, on the side with more room.
 */
function getLoopbackCurve(layout: ClusterLayout, server: Address): Curve {
  const { centers, card, hub } = layout;
  const middle = centers[server - 1] ?? hub;
  const inner = getBoxExitPoint(middle, card, hub);
  const portOffset = getPortSpread(layout) / 2 + 2 * LOOP_HALF_WIDTH;
  const [one, other] = [portOffset, -portOffset].map((along) =>
    loopAt(middle, card, moveAlongBoxEdge(middle, card, inner, along)),
  ) as [Curve, Curve];
  const fromHub = ({ control }: Curve) => vectorLength(subtractVectors(control, hub));
  return fromHub(other) < fromHub(one) ? other : one;
}

function loopAt(middle: Point, card: Size, edge: Point): Curve {
  const outwards = getBoxEdgeNormal(middle, card, edge);
  const side = { x: -outwards.y, y: outwards.x };
  const port = addVectors(edge, scaleVector(outwards, DISTANCE_FROM_CARD));
  const apart = scaleVector(side, LOOP_HALF_WIDTH);
  return {
    start: subtractVectors(port, apart),
    control: addVectors(port, scaleVector(outwards, LOOP_LENGTH)),
    end: addVectors(port, apart),
    normal: side,
  };
}

/** `t` runs from 0 (start) to 1 (end). */
export function getPointOnCurve({ start, control, end }: Curve, t: number): Point {
  return interpolatePoints(
    interpolatePoints(start, control, t),
    interpolatePoints(control, end, t),
    t,
  );
}

export function approximateCurveLength(curve: Curve): number {
  const points = Array.from({ length: LENGTH_SEGMENTS + 1 }, (_, i) =>
    getPointOnCurve(curve, i / LENGTH_SEGMENTS),
  );
  return points
    .slice(1)
    .reduce((sum, point, i) => sum + vectorLength(subtractVectors(point, points[i] ?? point)), 0);
}

const LENGTH_SEGMENTS = 8;

export function curveToSvgPath({ start, control, end }: Curve): string {
  return `M${formatSvgPoint(start)}Q${formatSvgPoint(control)} ${formatSvgPoint(end)}`;
}

/** A straight line between the edges of two cards. */
export function getLinkSvgPath(layout: ClusterLayout, a: Address, b: Address): string {
  return `M${formatSvgPoint(getPort(layout, a, b, 0))}L${formatSvgPoint(getPort(layout, b, a, 0))}`;
}

export const formatSvgPoint = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;
