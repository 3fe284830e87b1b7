/* Messages get their lanes before their pills, so that no pill can hide an arrowhead. */

import type { Point } from '../../../lib/geometry';
import type { MessageModel } from '../types';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  distance,
  findCrossing,
  getDirection,
  getPathLength,
  growBox,
  isLevel,
  movePoint,
  type Path,
  pathCrossesBox,
} from './geometry';
import { getCore, getStraightLane, type Lane, type LaneRoom, listLanes } from './lanes';

/** What is drawn so far. Whatever is placed adds itself. */
export interface Drawing extends LaneRoom {
  readonly nodes: readonly CenteredBox[];
  readonly labels: CenteredBox[];
  /** The edges of majorities and partitions. */
  readonly edges: readonly Path[];
  readonly arrows: Arrow[];
}

export interface Arrow {
  readonly message: MessageModel;
  /** The sender's and the receiver's boxes. */
  readonly ends: readonly [CenteredBox, CenteredBox];
  readonly preferredSide: number;
  /** It ends at a partition's line. Beyond it, it would seem to have got through. */
  readonly isBlocked: boolean;
  /** It may move to another lane to make room for its pill. */
  path: Path;
}

export const ARROWHEAD_LENGTH = 0.75;
/** A slide gives the outer lane of a triangle, which is longer, to its main message. */
export const TRIANGLE_SIDES = [0.5, -0.2] as const;
/** In the sandbox each direction of a slanted link has a fixed lane, so that a reply pushes no arrow aside. */
export const SANDBOX_SIDES = [0.3, -0.36] as const;
/** A level link reads from top to bottom. */
const LEVEL_SIDES = { earlier: -0.55, later: 0.48 } as const;
const DISC_SIDES = [0.3, -0.3] as const;
const TWO_WAY_SIDES = [0.4, -0.4] as const;
const MIN_LENGTH = 3;
/** Arrows whose ends are closer than this look like one. */
const MIN_SEPARATION = 0.6;
const COST = {
  hiddenHead: 1000,
  outside: 200,
  behindNode: 60,
  behindLabel: 9,
  landedBehindLabel: 36,
  sharedLane: 9,
  sharedHead: 3,
  crossing: 1,
  shortness: 4,
} as const;

/** The room that an arrow's head or cross takes. */
export function getHeadBox({ path, isBlocked }: Pick<Arrow, 'path' | 'isBlocked'>): CenteredBox {
  const tip = path.at(-1) as Point;
  const backwards = getDirection(tip, path.at(-2) as Point);
  const { x, y } = movePoint(tip, backwards, isBlocked ? 0 : ARROWHEAD_LENGTH / 2);
  return { x, y, width: ARROWHEAD_LENGTH + 0.25, height: ARROWHEAD_LENGTH + 0.25 };
}

interface RouteOptions {
  readonly boxes: ReadonlyMap<number, CenteredBox>;
  /** The cards of a ring of up to three servers, or else none. */
  readonly triangle: readonly CenteredBox[];
  /** The picture's messages that are not pale, oldest first in the sandbox. */
  readonly strong: readonly MessageModel[];
  readonly isSlide: boolean;
  readonly partition: Path | undefined;
  /** Whether the partition has stopped it. */
  isStopped(message: MessageModel): boolean;
}

/** Adds an arrow for each message to the drawing, and returns those. Earlier messages get the better lanes. */
export function routeArrows(
  messages: readonly MessageModel[],
  drawing: Drawing,
  options: RouteOptions,
): readonly Arrow[] {
  const first = drawing.arrows.length;
  const { boxes, triangle, partition } = options;
  const links = new Set(messages.map(({ from, to }) => `${from} ${to}`));
  function getPreferredSide(message: MessageModel, ends: Arrow['ends']): number {
    const { from, to } = message;
    const direction = from < to ? 0 : 1;
    const isTwoWay = links.has(`${to} ${from}`);
    const isLevelLink = isLevel(getCore(ends[0]), getCore(ends[1]));
    if (ends.every(({ isRound }) => isRound)) {
      if (message.isFaint || message.isMinor) return DISC_SIDES[direction];
      if (!isTwoWay) return 0;
      return isLevelLink
        ? getLevelSide(message, options.strong, ends[0], drawing)
        : DISC_SIDES[direction];
    }
    if (ends.every((box) => triangle.includes(box))) {
      if (!options.isSlide)
        return isLevelLink
          ? getLevelSide(message, options.strong, ends[0], drawing)
          : SANDBOX_SIDES[direction];
      const isTaken = drawing.arrows.some((other) => ends.every((box) => other.ends.includes(box)));
      return TRIANGLE_SIDES[isTaken ? 1 : 0];
    }
    return isTwoWay ? TWO_WAY_SIDES[direction] : 0;
  }

  for (const message of messages) {
    const from = boxes.get(message.from);
    const to = boxes.get(message.to);
    if (!from || !to) continue;
    const ends = [from, to] as const;
    const preferredSide = getPreferredSide(message, ends);
    const direct = getStraightLane(from, to, 0, drawing.bounds);
    const isStopped = partition && options.isStopped(message);
    const crossing = isStopped ? findCrossing(direct, partition) : null;
    const arrow = { message, ends, preferredSide, isBlocked: crossing !== null, path: direct };
    arrow.path = crossing ? [direct[0] as Point, crossing] : findBestLane(arrow, drawing);
    drawing.arrows.push(arrow);
  }
  return drawing.arrows.slice(first);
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
  // A side counts outwards, which in the picture's upper half is upwards.
  const downwards = getCore(sender).y > bounds.height / 2 ? 1 : -1;
  return downwards * (isBelow ? LEVEL_SIDES.later : LEVEL_SIDES.earlier);
}

export const listArrowLanes = (arrow: Arrow, room: LaneRoom): Iterable<Lane> =>
  arrow.isBlocked
    ? [{ path: arrow.path, cost: 0 }]
    : listLanes(...arrow.ends, arrow.preferredSide, room);

function findBestLane(arrow: Arrow, drawing: Drawing): Path {
  let best: Lane = { path: arrow.path, cost: Number.POSITIVE_INFINITY };
  for (const { path, cost: detour } of listArrowLanes(arrow, drawing)) {
    if (detour >= best.cost) break;
    const cost = detour + getObstacleCost(arrow, path, drawing);
    if (cost < best.cost) best = { path, cost };
  }
  return best.path;
}

/** What it costs to lay an arrow along this path, given everything else that is drawn. */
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
  // Background traffic keeps to its lane, however much of it there is.
  if (arrow.message.isMinor) return cost;

  // Between discs, all lanes of a link cross the same arrows.
  const mayAvoidCrossing = !arrow.ends.every(({ isRound }) => isRound);
  let worstMeeting = 0;
  for (const other of arrows)
    if (other !== arrow && !other.message.isMinor)
      worstMeeting = Math.max(worstMeeting, getMeetingCost(path, other.path, mayAvoidCrossing));
  return cost + worstMeeting;
}

/** An arrow that has landed has no dot to tell it from the arrow of a pill that it passes behind. */
function getLabelCost({ isMinor, state }: MessageModel): number {
  if (isMinor) return COST.crossing;
  return state === 'delivered' ? COST.landedBehindLabel : COST.behindLabel;
}

function getMeetingCost(path: Path, other: Path, mayAvoidCrossing: boolean): number {
  const isAtEndOfOther = (point: Point): boolean =>
    distance(point, other[0] as Point) < MIN_SEPARATION ||
    distance(point, other.at(-1) as Point) < MIN_SEPARATION;
  if (isAtEndOfOther(path.at(-1) as Point))
    return isAtEndOfOther(path[0] as Point) ? COST.sharedLane : COST.sharedHead;
  return mayAvoidCrossing && findCrossing(path, other) ? COST.crossing : 0;
}
