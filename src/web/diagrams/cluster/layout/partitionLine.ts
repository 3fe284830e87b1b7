/*
 * Finds the single line with which the cluster diagram shows a network partition, instead of
 * drawing each cut link.
 */

import { cross, max, min, pairs, range } from 'd3-array';
import { clamp, type Point } from '#lib/geometry';
import type { ClusterModel } from '../types.ts';
import {
  type CenteredBox,
  findCrossing,
  fitBox,
  getConvexHull,
  growBox,
  interpolate,
  isInHull,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import { MARGIN, type NodeLayout, WAITING_CLIENT } from './nodeLayout.ts';

export interface Partition {
  readonly line: Path;
  /** The polygon that covers the part of the diagram on the partition's smaller side. */
  readonly ground: Path;
  /** The servers on each side, as indexes into the model's servers. The smaller side is first. */
  readonly sides: Sides<number>;
}

type Sides<T> = readonly [readonly T[], readonly T[]];

/** A half-plane: the set of points whose projection onto `normal` is at most `limit`. */
interface HalfPlane {
  readonly normal: Point;
  readonly limit: number;
}

const NO_CLIENTS: Sides<Point> = [[], []];
const DIRECTIONS = 72;
const MIN_GAP = 0.4;
/**
 * The score bonus for a partition line that is horizontal or vertical. A candidate line otherwise
 * scores the width, in em, of the gap that it passes through.
 */
const STRAIGHT_BONUS = 4;
/** The minimum gap between a client and the line that shows a partition, in em. */
const CLIENT_GAP = 0.5;
/**
 * The minimum gap between a server and the line that shows a partition, in em. It leaves space for
 * the arrow of a blocked message, which ends at the line.
 */
const STUB_ROOM = 1.3;
/**
 * The largest fraction of the diagram's width that a client's box is assumed to take when a
 * partition's line is routed around it.
 */
const MAX_CLIENT_SHARE = 0.24;

/**
 * Finds the line between the two sides of a network partition. Null unless the cut links split the
 * servers in two, and a line can pass between them.
 */
export function getPartition(
  model: Pick<ClusterModel, 'servers' | 'clients' | 'cuts'>,
  layout: NodeLayout,
): Partition | null {
  const sides = findSides(model);
  if (!sides) return null;
  const clients = getClientCorners(model, sides, layout);
  const ground =
    findStraightGround(sides, clients, layout) ??
    (clients.flat().length > 0 ? findBentGround(sides, clients, layout) : null) ??
    findStraightGround(sides, NO_CLIENTS, layout) ??
    findSteppedGround(sides, layout) ??
    findBentGround(sides, NO_CLIENTS, layout) ??
    findWrappedGround(sides, clients, layout);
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

/** The polygon around a partition's smaller side, bounded by a line with one bend. Null if no such line passes between the sides. */
function findBentGround(
  [smaller, larger]: Sides<number>,
  clients: Sides<Point>,
  layout: NodeLayout,
): Path | null {
  const start = smaller[0] as number;
  const inRingOrder = [...larger.filter((i) => i > start), ...larger.filter((i) => i < start)];
  const inside = [...getCorners(smaller, layout), ...clients[0]];
  const others = larger.map((i) => layout.servers[i] as CenteredBox);
  const divisions = range(larger.length).flatMap((split) => {
    const before = getCorners(inRingOrder.slice(0, split), layout);
    const after = getCorners(inRingOrder.slice(split), layout);
    return [
      [[...before, ...clients[1]], after],
      [before, [...after, ...clients[1]]],
    ];
  });
  for (const parts of divisions) {
    if (parts.some((part) => part.length === 0)) continue;
    const [first, second] = parts.map((part) => findHalfPlane(listCorridors(inside, part)));
    if (!first || !second) continue;
    const ground = clip(clip(getPicture(layout), first), second);
    const cutsWorkingLink = cross(others, others).some((link) => findCrossing(link, ground));
    if (!cutsWorkingLink && getInnerEdge(ground, layout)) return ground;
  }
  return null;
}

/**
 * Returns the polygon around a partition's smaller side, for when no simpler dividing line fits.
 * The line bends once for each obstacle in its way. The obstacles are the larger side's servers,
 * clients and working links.
 */
function findWrappedGround(
  [smaller, larger]: Sides<number>,
  clients: Sides<Point>,
  layout: NodeLayout,
): Path | null {
  const inside = [...getCorners(smaller, layout), ...clients[0]];
  const others = larger.map((i) => layout.servers[i] as CenteredBox);
  const links = others.flatMap((a, i) => others.slice(0, i).map((b) => [a, b]));
  const obstacles = [...larger.map((i) => getCorners([i], layout)), clients[1], ...links];
  const halfPlanes: HalfPlane[] = [];
  for (const obstacle of obstacles) {
    const isOutside = ({ normal, limit }: HalfPlane): boolean =>
      obstacle.every((point) => project(point, normal) > limit);
    if (obstacle.length === 0 || halfPlanes.some(isOutside)) continue;
    const halfPlane = findHalfPlane(listCorridors(inside, obstacle));
    if (!halfPlane) return null;
    halfPlanes.push(halfPlane);
  }
  return halfPlanes.reduce(clip, getPicture(layout));
}

/** Whether a straight line can pass between these servers and the others. */
export function canSplitStraight(side: readonly number[], layout: NodeLayout): boolean {
  const others = range(layout.servers.length).filter((i) => !side.includes(i));
  return listCorridorsBetween([side, others], layout).length > 0;
}

/**
 * Returns the corners of the clients' boxes, grouped by side of the partition. A client that can
 * reach only one side belongs to that side. Any other client belongs to the side of the server that
 * it is drawn next to.
 */
function getClientCorners(
  { servers, clients, cuts }: Pick<ClusterModel, 'servers' | 'clients' | 'cuts'>,
  sides: Sides<number>,
  layout: NodeLayout,
): Sides<Point> {
  const corners: [Point[], Point[]] = [[], []];
  for (const box of layout.clients) {
    const client = clients[box.first];
    if (!client || client.isHidden) continue;
    const [reachesSmaller, reachesLarger] = sides.map((side) =>
      side.some((i) => !cuts.some(({ from, to }) => from === client.id && to === servers[i]?.id)),
    );
    const isInside =
      reachesSmaller === reachesLarger ? sides[0].includes(client.home ?? 0) : reachesSmaller;
    const width = Math.min(WAITING_CLIENT.width, MAX_CLIENT_SHARE * layout.bounds.width);
    const pill = fitBox(box, { ...WAITING_CLIENT, width }, layout.bounds, MARGIN);
    corners[isInside ? 0 : 1].push(...getPillCorners(pill));
  }
  return corners;
}

/**
 * Returns the straight strips of empty space between two sets of servers, through which a
 * partition's line could pass. If the servers are drawn as circles, a slanted strip must also be
 * wide enough for the arrows that end at the line.
 */
function listCorridorsBetween(
  [smaller, larger]: Sides<number>,
  layout: NodeLayout,
): readonly Corridor[] {
  const corridors = listCorridors(getCorners(smaller, layout), getCorners(larger, layout));
  return corridors.filter(
    ({ start, end, isStraight }) => !layout.lines || isStraight || end - start > 2 * STUB_ROOM,
  );
}

function findStraightGround(
  sides: Sides<number>,
  clients: Sides<Point>,
  layout: NodeLayout,
): Path | null {
  const halfPlane = findHalfPlane(listCorridorsBetween(sides, layout), clients);
  return halfPlane && clip(getPicture(layout), halfPlane);
}

/**
 * A straight strip of empty space between two sets of points. It extends from `start` to `end`,
 * measured along `normal`.
 */
interface Corridor {
  readonly normal: Point;
  readonly start: number;
  readonly end: number;
  readonly isStraight: boolean;
}

function listCorridors(inside: Path, outside: Path): readonly Corridor[] {
  return range(DIRECTIONS).flatMap((i) => {
    const angle = (2 * Math.PI * i) / DIRECTIONS;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const start = max(inside, (point) => project(point, normal)) as number;
    const end = min(outside, (point) => project(point, normal)) as number;
    return end - start < MIN_GAP
      ? []
      : { normal, start, end, isStraight: i % (DIRECTIONS / 4) === 0 };
  });
}

/**
 * Returns the half-plane that contains a partition's smaller side, or null if none fits. Its edge
 * runs through the best of `corridors`, the empty strips between the two sides. The edge is midway
 * between the servers, or as near to the middle as the clients allow.
 */
function findHalfPlane(
  corridors: readonly Corridor[],
  clients: Sides<Point> = NO_CLIENTS,
): HalfPlane | null {
  let best: HalfPlane | null = null;
  let bestScore = 0;
  for (const { normal, start, end, isStraight } of corridors) {
    const low = Math.max(start, ...clients[0].map((point) => project(point, normal)));
    const high = Math.min(end, ...clients[1].map((point) => project(point, normal)));
    const middle = (start + end) / 2;
    const limit = clamp(middle, low, high);
    const crowdsServer = limit !== middle && Math.min(limit - start, end - limit) < STUB_ROOM;
    const score = high - low + (isStraight ? STRAIGHT_BONUS : 0);
    if (high < low || crowdsServer || score <= bestScore) continue;
    best = { normal, limit };
    bestScore = score;
  }
  return best;
}

/**
 * Returns a function that checks whether `server` could be shown as partitioned from the other
 * servers by one straight line. The function takes two lists of client boxes: those that must be on
 * this server's side, and those that must be on the other side.
 */
export function createCutOffTest(
  server: number,
  layout: NodeLayout,
  maySlant: boolean,
): (clients: Sides<CenteredBox>) => boolean {
  const others = range(layout.servers.length).filter((i) => i !== server);
  const corridors = listCorridorsBetween([[server], others], layout).filter(
    ({ isStraight }) => isStraight || maySlant,
  );
  return ([inside, outside]) =>
    corridors.length > 0 &&
    findHalfPlane(corridors, [inside.flatMap(getPillCorners), outside.flatMap(getPillCorners)]) !==
      null;
}

const getPillCorners = (pill: CenteredBox): Path => getConvexHull([growBox(pill, CLIENT_GAP)]);

function clip(polygon: Path, { normal, limit }: HalfPlane): Path {
  return polygon.flatMap((end, i) => {
    const start = polygon.at(i - 1) as Point;
    const before = project(start, normal) - limit;
    const after = project(end, normal) - limit;
    const crossing = before * after < 0 ? [interpolate(start, end, before / (before - after))] : [];
    return after <= 0 ? [...crossing, end] : crossing;
  });
}

/**
 * Returns the polygon around a partition's smaller side, bounded by a horizontal line with a
 * vertical step in the middle. This shape suits a narrow ring of servers. Null if such a line does
 * not separate the sides.
 */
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

/**
 * Returns the line to draw for a partition, given the polygon around its smaller side. The line is
 * the part of the polygon's outline that is neither on the diagram's edge nor behind the title.
 * Null if that part is in several pieces.
 */
function getInnerEdge(whole: Path, { bounds, title }: NodeLayout): Path | null {
  const top = title?.height ?? 0;
  const ground = title ? clip(whole, { normal: { x: 0, y: -1 }, limit: -top }) : whole;
  function isInner([a, b]: readonly [Point, Point]): boolean {
    const { x, y } = interpolate(a, b, 0.5);
    return Math.min(x, y - top, bounds.width - x, bounds.height - y) > 0.001;
  }
  const edges = pairs([...ground, ground[0] as Point]);
  const firstOuter = edges.findIndex((edge) => !isInner(edge));
  const inner = [...edges.slice(firstOuter), ...edges.slice(0, firstOuter)].filter(isInner);
  const line = [...new Set(inner.flat())];
  return line.length === inner.length + 1 ? line : null;
}
