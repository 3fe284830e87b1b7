/*
 * Chooses a route for each message's arrow in the cluster diagram. Arrows are routed before their
 * labels are placed, so that no label can hide an arrowhead.
 */

import type { Point } from '#lib/geometry';
import type { MessageModel } from '../types.ts';
import { type Arrow, type Drawing, getHeadBox } from './drawing.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  distance,
  findCrossing,
  getPathLength,
  growBox,
  isLevel,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import { getCore, getStraightRoute, listRoutes, type Route, type RouteRoom } from './routes.ts';

/**
 * The sideways offsets of two arrows that share a link, when a slide shows up to three servers. An
 * offset of 0 joins the servers' centres, and a positive one is further from the diagram's centre.
 * The more important message gets the outer arrow, which is longer.
 */
export const TRIANGLE_SIDES = [0.5, -0.2] as const;
/**
 * The sideways offsets of the arrows in the two directions of a slanted link in the sandbox.
 * Positive is away from the diagram's centre. Each direction has a fixed offset, so that a reply
 * does not push the other arrow aside.
 */
export const SANDBOX_SIDES = [0.3, -0.36] as const;
/**
 * The sideways offsets of two arrows on a horizontal link. They put the earlier message above the
 * later one.
 */
const LEVEL_SIDES = { earlier: -0.55, later: 0.48 } as const;
const DISC_SIDES = [0.3, -0.3] as const;
const TWO_WAY_SIDES = [0.4, -0.4] as const;
const MIN_LENGTH = 3;
/** The distance, in em, below which the ends of two arrows look like a single point. */
const MIN_SEPARATION = 0.6;
const COST = {
  hiddenHead: 1000,
  outside: 200,
  behindNode: 60,
  behindLabel: 9,
  landedBehindLabel: 36,
  sharedRoute: 9,
  sharedHead: 3,
  crossing: 1,
  shortness: 4,
} as const;

interface Routing {
  /**
   * The prominent messages: those that are neither `isFaint` nor `isMinor`. In the sandbox, the
   * oldest is first.
   */
  readonly strong: readonly MessageModel[];
  /** Whether a partition has stopped this message. */
  isStopped(message: MessageModel): boolean;
}

/** Adds an arrow for each message. Earlier messages get the better routes. */
export function routeArrows(
  messages: readonly MessageModel[],
  start: Drawing,
  { strong, isStopped }: Routing,
): Drawing {
  const { boxes, partition, bounds } = start;
  const links = new Set(messages.map(({ from, to }) => `${from} ${to}`));
  let drawing = start;
  for (const message of messages) {
    const from = boxes.get(message.from);
    const to = boxes.get(message.to);
    if (!from || !to) continue;
    const ends = [from, to] as const;
    const isTwoWay = links.has(`${message.to} ${message.from}`);
    const preferredSide = getPreferredSide({ message, ends }, isTwoWay, strong, drawing);
    const direct = getStraightRoute(from, to, 0, bounds);
    const crossing = partition && isStopped(message) ? findCrossing(direct, partition.line) : null;
    const arrow = { message, ends, preferredSide, isBlocked: crossing !== null, path: direct };
    const path = crossing ? [direct[0] as Point, crossing] : findBestRoute(arrow, drawing);
    drawing = { ...drawing, arrows: [...drawing.arrows, { ...arrow, path }] };
  }
  return drawing;
}

function getPreferredSide(
  { message, ends }: Pick<Arrow, 'message' | 'ends'>,
  isTwoWay: boolean,
  strong: readonly MessageModel[],
  drawing: Drawing,
): number {
  const direction = message.from < message.to ? 0 : 1;
  const isLevelLink = isLevel(getCore(ends[0]), getCore(ends[1]));
  if (ends.every(({ isRound }) => isRound)) {
    if (message.isFaint || message.isMinor) return DISC_SIDES[direction];
    if (!isTwoWay) return 0;
    return isLevelLink ? getLevelSide(message, strong, ends[0], drawing) : DISC_SIDES[direction];
  }
  const isInTriangle = ends.every((box) => drawing.triangle.includes(box));
  if (!isInTriangle) return isTwoWay ? TWO_WAY_SIDES[direction] : 0;
  if (drawing.options.triangleRoutes === 'direction')
    return isLevelLink ? getLevelSide(message, strong, ends[0], drawing) : SANDBOX_SIDES[direction];
  const isTaken = drawing.arrows.some((other) => ends.every((box) => other.ends.includes(box)));
  return TRIANGLE_SIDES[isTaken ? 1 : 0];
}

function getLevelSide(
  message: MessageModel,
  strong: readonly MessageModel[],
  sender: CenteredBox,
  { bounds }: Drawing,
): number {
  const ends = [message.from, message.to];
  const latest = strong.findLast(
    ({ from, to }) => from !== to && ends.includes(from) && ends.includes(to),
  );
  const isBelow = latest ? latest === message : message.from < message.to;
  // A positive side points away from the centre, which is upwards in the diagram's upper half.
  const downwards = getCore(sender).y > bounds.height / 2 ? 1 : -1;
  return downwards * (isBelow ? LEVEL_SIDES.later : LEVEL_SIDES.earlier);
}

export const listArrowRoutes = (arrow: Arrow, room: RouteRoom): Iterable<Route> =>
  arrow.isBlocked
    ? [{ path: arrow.path, cost: 0 }]
    : listRoutes(...arrow.ends, arrow.preferredSide, room);

function findBestRoute(arrow: Arrow, drawing: Drawing): Path {
  let best: Route = { path: arrow.path, cost: Number.POSITIVE_INFINITY };
  for (const { path, cost: detour } of listArrowRoutes(arrow, drawing)) {
    if (detour >= best.cost) break;
    const cost = detour + getObstacleCost(arrow, path, drawing);
    if (cost < best.cost) best = { path, cost };
  }
  return best.path;
}

/**
 * Returns a cost that says how poor a route `path` is for an arrow. The cost grows if the path
 * leaves the diagram, is too short, passes behind a node or label, or meets another arrow.
 */
export function getObstacleCost(arrow: Arrow, path: Path, drawing: Drawing): number {
  const { bounds, nodes, labels, arrows } = drawing;
  const head = getHeadBox({ path, isBlocked: arrow.isBlocked });
  const isOutside = ({ x, y }: Point): boolean =>
    x < 0 || y < 0 || x > bounds.width || y > bounds.height;
  let cost = path.some(isOutside) ? COST.outside : 0;
  cost += COST.shortness * Math.max(0, MIN_LENGTH - getPathLength(path));
  for (const node of nodes) {
    const clearance = node.isRound ? -0.05 * node.width : 0.2;
    if (!arrow.ends.includes(node) && pathCrossesBox(path, growBox(node, clearance)))
      cost += COST.behindNode;
  }
  for (const label of labels) {
    if (centeredBoxesOverlap(head, label)) cost += COST.hiddenHead;
    else if (pathCrossesBox(path, label)) cost += getLabelCost(arrow.message);
  }
  // Background messages ignore other arrows, so they keep their routes however many there are.
  if (arrow.message.isMinor) return cost;

  // Between servers drawn as circles, all routes of a link cross the same arrows.
  const mayAvoidCrossing = !arrow.ends.every(({ isRound }) => isRound);
  let worstMeeting = 0;
  for (const other of arrows)
    if (other !== arrow && !other.message.isMinor)
      worstMeeting = Math.max(worstMeeting, getMeetingCost(path, other.path, mayAvoidCrossing));
  return cost + worstMeeting;
}

/**
 * Returns the cost added to a route on which this message's arrow passes behind another message's
 * label. An undelivered message is drawn as a dot on its arrow, which shows that the label belongs
 * to another message. A delivered message has no dot, so its cost is the highest.
 */
function getLabelCost({ isMinor, state }: MessageModel): number {
  if (isMinor) return COST.crossing;
  return state === 'delivered' ? COST.landedBehindLabel : COST.behindLabel;
}

function getMeetingCost(path: Path, other: Path, mayAvoidCrossing: boolean): number {
  const isAtEndOfOther = (point: Point): boolean =>
    distance(point, other[0] as Point) < MIN_SEPARATION ||
    distance(point, other.at(-1) as Point) < MIN_SEPARATION;
  if (isAtEndOfOther(path.at(-1) as Point))
    return isAtEndOfOther(path[0] as Point) ? COST.sharedRoute : COST.sharedHead;
  return mayAvoidCrossing && findCrossing(path, other) ? COST.crossing : 0;
}
