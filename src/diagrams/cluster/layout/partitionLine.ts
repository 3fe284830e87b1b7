/* One line that stands for all the cut links of a partition. */

import { cross, max, min, pairs, range } from 'd3-array';
import type { Point } from '../../../lib/geometry';
import type { ClusterModel } from '../types';
import {
  type CenteredBox,
  findCrossing,
  getConvexHull,
  interpolate,
  isInHull,
  type Path,
  pathCrossesBox,
} from './geometry';
import type { NodeLayout } from './nodeLayout';

export interface Partition {
  readonly line: Path;
  /** The polygon on which the smaller side stands. */
  readonly ground: Path;
  /** Indexes into the model's servers, the smaller side first. */
  readonly sides: Sides<number>;
}

type Sides<T> = readonly [readonly T[], readonly T[]];

/** The points whose projection on the normal is at most the limit. */
interface HalfPlane {
  readonly normal: Point;
  readonly limit: number;
}

const DIRECTIONS = 72;
const MIN_GAP = 0.4;
/** A level or upright line is calmer, and is worth this much of the gap between the sides. */
const STRAIGHT_BONUS = 4;
/** Leaves a client's pill room to say what it waits for. */
const CLIENT_ROOM = 13.4;

/** Null unless the cuts split the servers in two, and a line can pass between them. */
export function getPartition(
  model: Pick<ClusterModel, 'servers' | 'cuts'>,
  layout: NodeLayout,
): Partition | null {
  const sides = findSides(model);
  if (!sides) return null;
  const ground =
    findStraightGround(sides, layout) ??
    findSteppedGround(sides, layout) ??
    findBentGround(sides, layout);
  const line = ground && getInnerEdge(ground, layout);
  return ground && line ? { ground, sides, line } : null;
}

function findSides({
  servers,
  cuts: allCuts,
}: Pick<ClusterModel, 'servers' | 'cuts'>): Sides<number> | null {
  const ids = servers.map(({ id }) => id);
  const cuts = allCuts.filter(({ from, to }) => ids.includes(from) && ids.includes(to));
  const farIds = new Set(cuts.filter(({ from }) => from === ids[0]).map(({ to }) => to));
  const far = ids.flatMap((id, i) => (farIds.has(id) ? i : []));
  const near = ids.flatMap((id, i) => (farIds.has(id) ? [] : i));
  const isSplit =
    far.length > 0 &&
    cuts.length === 2 * far.length * near.length &&
    cuts.every(({ from, to }) => farIds.has(from) !== farIds.has(to));
  const changes = ids.filter((id, i) => farIds.has(id) !== farIds.has(ids.at(i - 1) as number));
  const areNeighbours = changes.length === 2;
  if (!isSplit || !areNeighbours) return null;
  return far.length < near.length ? [far, near] : [near, far];
}

const project = ({ x, y }: Point, normal: Point): number => x * normal.x + y * normal.y;

const getCorners = (side: readonly number[], { servers, lines = [] }: NodeLayout): Path =>
  getConvexHull([servers, lines].flatMap((boxes) => side.flatMap((i) => boxes[i] ?? [])));

const getPicture = ({ bounds }: NodeLayout): Path =>
  getConvexHull([{ x: bounds.width / 2, y: bounds.height / 2, ...bounds }]);

/** Where no straight line passes, each half of the larger side gets its own, and the two meet. */
function findBentGround([smaller, larger]: Sides<number>, layout: NodeLayout): Path | null {
  const start = smaller[0] as number;
  const inRingOrder = [...larger.filter((i) => i > start), ...larger.filter((i) => i < start)];
  for (const split of range(1, larger.length)) {
    const [first, second] = [inRingOrder.slice(0, split), inRingOrder.slice(split)].map((half) =>
      findHalfPlane(getCorners(smaller, layout), getCorners(half, layout)),
    );
    if (!first || !second) continue;
    const ground = clip(clip(getPicture(layout), first), second);
    const others = larger.map((i) => layout.servers[i] as CenteredBox);
    const cutsWorkingLink = cross(others, others).some((link) => findCrossing(link, ground));
    if (!cutsWorkingLink) return ground;
  }
  return null;
}

function findStraightGround([smaller, larger]: Sides<number>, layout: NodeLayout): Path | null {
  const { bounds, servers, clients } = layout;
  const inside = getCorners(smaller, layout);
  const halfPlane = findHalfPlane(inside, getCorners(larger, layout));
  if (!halfPlane) return null;
  const ground = clip(getPicture(layout), halfPlane);

  // The client in the right corner stands by the last server, and must not seem cut off from it.
  const limit = bounds.width - CLIENT_ROOM;
  const hasStrayClient =
    larger.includes(servers.length - 1) &&
    clients.some((box) => box.x > limit && isInHull(ground, box));
  const canTurn = inside.every(({ x }) => x < limit - MIN_GAP);
  return hasStrayClient && canTurn ? clip(ground, { normal: { x: 1, y: 0 }, limit }) : ground;
}

function findHalfPlane(inside: Path, outside: Path): HalfPlane | null {
  let best: HalfPlane | null = null;
  let bestScore = 0;
  for (const i of range(DIRECTIONS)) {
    const angle = (2 * Math.PI * i) / DIRECTIONS;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const start = max(inside, (point) => project(point, normal)) as number;
    const end = min(outside, (point) => project(point, normal)) as number;
    const isStraight = i % (DIRECTIONS / 4) === 0;
    const score = end - start + (isStraight ? STRAIGHT_BONUS : 0);
    if (end - start < MIN_GAP || score <= bestScore) continue;
    best = { normal, limit: (start + end) / 2 };
    bestScore = score;
  }
  return best;
}

function clip(polygon: Path, { normal, limit }: HalfPlane): Path {
  return polygon.flatMap((end, i) => {
    const start = polygon.at(i - 1) as Point;
    const before = project(start, normal) - limit;
    const after = project(end, normal) - limit;
    const crossing = before * after < 0 ? [interpolate(start, end, before / (before - after))] : [];
    return after <= 0 ? [...crossing, end] : crossing;
  });
}

/** In a narrow ring, the line has a step in the middle. */
function findSteppedGround(
  [smaller]: Sides<number>,
  { bounds, servers, lines = [] }: NodeLayout,
): Path | null {
  const gaps = servers.flatMap((box, i) => {
    const next = (i + 1) % servers.length;
    const isSameSide = smaller.includes(i) === smaller.includes(next);
    return isSameSide ? [] : interpolate(box, servers[next] as CenteredBox, 0.5);
  });
  const [left, right] = gaps.sort((a, b) => a.x - b.x);
  if (!left || !right) return null;
  const { width, height } = bounds;
  const line = [
    { x: 0, y: left.y },
    { x: width / 2, y: left.y },
    { x: width / 2, y: right.y },
    { x: width, y: right.y },
  ];
  if ([...servers, ...lines].some((box) => pathCrossesBox(line, box))) return null;
  const holdsSmallerSide = (ground: Path): boolean =>
    servers.every((box, i) => isInHull(ground, box) === smaller.includes(i));
  return (
    [0, height].map((y) => [...line, { x: width, y }, { x: 0, y }]).find(holdsSmallerSide) ?? null
  );
}

/** The part of a ground's outline that is not the picture's edge. Null if it has several. */
function getInnerEdge(ground: Path, { bounds }: NodeLayout): Path | null {
  function isInner([a, b]: readonly [Point, Point]): boolean {
    const { x, y } = interpolate(a, b, 0.5);
    return Math.min(x, y, bounds.width - x, bounds.height - y) > 0.001;
  }
  const edges = pairs([...ground, ground[0] as Point]);
  const firstOuter = edges.findIndex((edge) => !isInner(edge));
  const inner = [...edges.slice(firstOuter), ...edges.slice(0, firstOuter)].filter(isInner);
  const line = [...new Set(inner.flat())];
  return line.length === inner.length + 1 ? line : null;
}
