import { range } from 'd3-array';
import { type Box, clamp, type Point } from '#lib/geometry';
import { formatSvgNumber } from '../../../design-system/roundedBox.ts';
import { getCentre } from './machineLayout.ts';

/**
 * The gap between the end of a transition's arrow and a state's rounded box. All lengths in this
 * file are in em.
 */
const CLEARANCE = 0.2;
const CORNER_RADIUS = 0.7;
const TIP = { length: 0.48, spread: 0.55 };
const BISECTIONS = 12;

const getDistance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);
const getAngle = (from: Point, to: Point): number => Math.atan2(to.y - from.y, to.x - from.x);

const move = ({ x, y }: Point, angle: number, distance: number): Point => ({
  x: x + distance * Math.cos(angle),
  y: y + distance * Math.sin(angle),
});

/**
 * Returns the point nearest to `towardsX` on the horizontal centre line of a state's rounded box,
 * between the centres of its two round ends.
 */
function findOnAxis({ x, y, width, height }: Box, towardsX: number): Point {
  const radius = height / 2;
  return { x: clamp(towardsX, x + radius, x + width - radius), y: y + radius };
}

/**
 * Returns the distance from a point to the outline of a state's rounded box. The distance is
 * negative if the point is inside.
 */
export const getDistanceFromPill = (point: Point, pill: Box): number =>
  getDistance(point, findOnAxis(pill, point.x)) - pill.height / 2;

function trimStart(points: readonly Point[], pill: Box): Point[] {
  let [inside, outside] = points as [Point, Point];
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = { x: (inside.x + outside.x) / 2, y: (inside.y + outside.y) / 2 };
    if (getDistanceFromPill(middle, pill) < CLEARANCE) inside = middle;
    else outside = middle;
  }
  return [inside, ...points.slice(1)];
}

/**
 * Trims a transition's line so that it starts and ends just outside the rounded boxes of its two
 * states.
 * @param from the source state's box, or null if the line's start needs no trimming, as when it
 *   starts on the frame around a group of states
 */
export function trimToPills(points: readonly Point[], from: Box | null, to: Box): readonly Point[] {
  const started = from ? trimStart(points, from) : points;
  return trimStart(started.toReversed(), to).reverse();
}

/**
 * The geometry of a self-transition's loop for each position around its state. A loop at a corner
 * is small, because it must fit between whatever surrounds the state.
 */
const LOOPS = {
  above: { end: 0, angle: -Math.PI / 2, radius: 0.85 },
  left: { end: -1, angle: Math.PI, radius: 0.55 },
  right: { end: 1, angle: 0, radius: 0.7 },
  'left corner': { end: -1, angle: -2.25, radius: 0.5 },
  'lower corner': { end: 1, angle: 0.9, radius: 0.5 },
  'right corner': { end: 1, angle: -0.9, radius: 0.5 },
};
/**
 * How far the arc of a self-transition's loop extends on each side of its outermost point, in
 * radians.
 */
const LOOP_SWEEP = 2.1;
const LOOP_SEGMENTS = 7;

export function getLoopPoints(pill: Box, place: keyof typeof LOOPS): readonly Point[] {
  const { end, angle, radius } = LOOPS[place];
  const base = findOnAxis(pill, getCentre(pill).x + end * pill.width);
  const centre = move(base, angle, pill.height / 2 + 0.7 * radius);
  return range(LOOP_SEGMENTS + 1).map((i) =>
    move(centre, angle + LOOP_SWEEP * ((2 * i) / LOOP_SEGMENTS - 1), radius),
  );
}

const formatPoint = ({ x, y }: Point): string => `${formatSvgNumber(x)} ${formatSvgNumber(y)}`;

/** An SVG path through the points, with round corners. */
export function getLinePath(points: readonly Point[]): string {
  const parts = points.map((point, i) => {
    const before = points[i - 1];
    const after = points[i + 1];
    if (!before) return `M${formatPoint(point)}`;
    if (!after) return `L${formatPoint(point)}`;
    const shorterSide = Math.min(getDistance(point, before), getDistance(point, after));
    const radius = Math.min(CORNER_RADIUS, shorterSide / 2);
    const towards = (other: Point): string =>
      formatPoint(move(point, getAngle(point, other), radius));
    return `L${towards(before)}Q${formatPoint(point)} ${towards(after)}`;
  });
  return parts.join('');
}

/**
 * Returns the SVG path of an open arrowhead at the last point. The arrowhead is smaller if the last
 * segment is short, as in a tight loop.
 */
export function getTipPath(points: readonly Point[]): string {
  const [before, tip] = points.slice(-2) as [Point, Point];
  const length = Math.min(TIP.length, 1.15 * getDistance(before, tip));
  const getBarb = (turn: number): string =>
    formatPoint(move(tip, getAngle(tip, before) + turn, length));
  return `M${getBarb(TIP.spread)}L${formatPoint(tip)}L${getBarb(-TIP.spread)}`;
}
