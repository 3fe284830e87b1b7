import type { Point, Size } from '../../../lib/geometry';
import { clamp } from '../../../lib/geometry';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  distance,
  fitBox,
  getDirection,
  getEdgePoint,
  growBox,
  interpolate,
  pathCrossesBox,
} from './geometry';
import { getLanes, getVerticalLane, type Lane } from './lanes';

/** An arrow from sender to receiver and its label, which is on it or next to it. */
export interface Route {
  readonly path: readonly Point[];
  readonly label: CenteredBox;
  /** The label's position on the path, from 0 to 1. */
  readonly rest: number;
}

/** What is already drawn. */
export interface Obstacles {
  readonly bounds: Size;
  readonly nodes: readonly CenteredBox[];
  readonly labels: readonly CenteredBox[];
  readonly paths: readonly (readonly Point[])[];
}

export const ARROWHEAD_LENGTH = 0.95;
const LABEL_GAP = 0.25;
const SEGMENTS = 12;
const LOOP_SEGMENTS = 28;
const LOOP_RADIUS = 2;

// Costs are comparable to a detour of that many em.
const CROSSING_COST = 5;
const BEHIND_NODE_COST = 14;
/** An arrow should show this much of itself beside its label. */
const MIN_VISIBLE_LENGTH = 2.4;
/** Bounds the work in a crowded diagram. */
const MAX_ROUTES_COMPARED = 20;

/** Label positions on a straight arrow, best first. */
const LANE_POSITIONS = [0.5, 0.42, 0.58, 0.35, 0.65, 0.2, 0.8, 0.15, 0.85];

/** Label positions along and beside a link, best first. */
const LINK_POSITIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]
  .flatMap((along) =>
    Array.from({ length: 31 }, (_, i) => i - 15).map((aside) => ({
      along,
      aside,
      cost: Math.abs(aside - 0.1) + 7 * Math.abs(along - 0.5),
    })),
  )
  .sort((a, b) => a.cost - b.cost);

/** Label positions around a server, for a message to itself. */
const LOOP_POSITIONS = [1.7, 2.8, 4.2].flatMap((gap) =>
  Array.from({ length: 16 }, (_, i) => ({
    angle: (i * Math.PI) / 8,
    gap,
    cost: gap + (i % 4 === 0 ? 0 : 0.5),
  })).sort((a, b) => a.cost - b.cost),
);

/**
 * Finds a free place for a label near the link, and bends the arrow through it. Prefers straight
 * arrows that pass behind nothing. Null if there is no free place.
 */
export function routeArrow(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  obstacles: Obstacles,
  maxDetour: number,
): Route | null {
  const { nodes, labels, paths, bounds } = obstacles;
  let best: Route | null = null;
  let bestCost = Number.POSITIVE_INFINITY;
  let compared = 0;
  for (const [center, detour] of getLabelPositions(from, to, size)) {
    if (detour >= bestCost || detour > maxDetour || compared === MAX_ROUTES_COMPARED) break;
    const label = fitBox(center, size, bounds);
    const overlaps = (box: CenteredBox) => centeredBoxesOverlap(label, box, LABEL_GAP);
    if (nodes.some(overlaps) || labels.some(overlaps)) continue;
    // Both ends must show, or the direction is lost.
    if (containsPoint(label, getEdgePoint(to, label, 0.15), ARROWHEAD_LENGTH)) continue;
    if (containsPoint(label, getEdgePoint(from, label), 0.3)) continue;
    compared++;
    let cost = detour + distance(center, label);
    for (const path of paths)
      if (cost < bestCost && pathCrossesBox(path, label)) cost += CROSSING_COST;
    if (cost >= bestCost) continue;
    const route = createRoute(from, to, label);
    for (const other of labels)
      if (cost < bestCost && pathCrossesBox(route.path, other)) cost += CROSSING_COST;
    for (const node of nodes)
      if (cost < bestCost && node !== from && node !== to && pathCrossesBox(route.path, node))
        cost += BEHIND_NODE_COST;
    if (cost < bestCost) [best, bestCost] = [route, cost];
  }
  return best;
}

/** A straight arrow with the label on it that touches nothing else; null if there is none. */
export function getLabelledLane(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  obstacles: Obstacles,
): Route | null {
  const { nodes, labels, paths, bounds } = obstacles;
  for (const path of getOpenLanes(from, to, obstacles, labels))
    for (const rest of LANE_POSITIONS) {
      const [start, end] = path;
      const center = interpolate(start, end, rest);
      // A wide label on a vertical lane keeps to its own half of the diagram.
      const offset = start.x === end.x ? start.x - bounds.width / 2 : 0;
      const aside =
        Math.sign(Math.trunc(offset)) * Math.max(0, size.width / 2 - Math.abs(offset) - 1);
      const label = fitBox({ ...center, x: center.x + aside }, size, bounds);
      const hidden = distance(getEdgePoint(label, start), getEdgePoint(label, end));
      if (
        distance(center, label) < size.width / 4 + Math.abs(aside) &&
        distance(start, end) - hidden >= MIN_VISIBLE_LENGTH &&
        !containsPoint(label, end, ARROWHEAD_LENGTH) &&
        ![...nodes, ...labels].some((box) => centeredBoxesOverlap(label, box, LABEL_GAP)) &&
        !paths.some((other) => pathCrossesBox(other, label))
      )
        return { path, label, rest };
    }
  return null;
}

/** A straight arrow with the label next to it, nearer to it than to any other; null if there is none. */
export function getRouteBesideLabel(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  obstacles: Obstacles,
): Route | null {
  const { nodes, labels, paths, bounds } = obstacles;
  for (const path of getOpenLanes(from, to, obstacles, labels)) {
    const { x: dx, y: dy } = getDirection(...path);
    const clearance = (Math.abs(dy) * size.width + Math.abs(dx) * size.height) / 2 + 0.1;
    for (const rest of LANE_POSITIONS)
      for (const aside of [clearance, -clearance]) {
        const { x, y } = interpolate(...path, rest);
        const label = fitBox({ x: x - dy * aside, y: y + dx * aside }, size, bounds);
        if (
          ![...nodes, ...labels].some((box) => centeredBoxesOverlap(label, box, LABEL_GAP)) &&
          !pathCrossesBox(path, label) &&
          !paths.some((other) => pathCrossesBox(other, growBox(label, 0.5)))
        )
          return { path, label, rest };
      }
  }
  return null;
}

/** Whether a route keeps clear of all labels and other cards, and its own label of all arrows. */
export const isRouteClear = (
  { path, label }: Route,
  ends: readonly CenteredBox[],
  { nodes, labels, paths }: Obstacles,
): boolean =>
  ![...nodes, ...labels].some((box) => !ends.includes(box) && pathCrossesBox(path, box)) &&
  !paths.some((other) => pathCrossesBox(other, label));

/** For two equal cards side by side and too close for a label: a straight arrow just below the label. */
export function getRouteBelowLabel(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  { nodes, labels, paths, bounds }: Obstacles,
): Route | null {
  if (from === to || from.height !== to.height || Math.abs(from.y - to.y) > 0.01) return null;
  const [start, end] = [getEdgePoint(from, to), getEdgePoint(to, from, 0.15)];
  const top = from.y - from.height / 2;
  const path = [start, end].map(({ x }) => ({ x, y: top + ARROWHEAD_LENGTH * 0.7 }));
  const label = fitBox({ x: (start.x + end.x) / 2, y: top - size.height / 2 - 0.05 }, size, bounds);
  const space = { ...label, y: label.y + 0.5, height: label.height + 1 };
  const others = [...nodes, ...labels].filter((box) => box !== from && box !== to);
  const isFree =
    label.y < top - size.height / 2 &&
    !others.some(
      (box) => centeredBoxesOverlap(label, box, LABEL_GAP) || pathCrossesBox(path, box),
    ) &&
    !paths.some((other) => pathCrossesBox(other, space));
  return isFree ? { path, label, rest: 0.5 } : null;
}

/** The lanes of a link that have no oncoming arrow, and pass behind no other node or any of `labels`. */
function getOpenLanes(
  from: CenteredBox,
  to: CenteredBox,
  { nodes, paths, bounds }: Obstacles,
  labels: readonly CenteredBox[],
): readonly Lane[] {
  if (from === to) return [];
  const others = [...nodes, ...labels].filter((box) => box !== from && box !== to);
  const isOncoming = ([start, end]: Lane) =>
    paths.some(
      (path) => distance(path[0] as Point, end) + distance(path.at(-1) as Point, start) < 0.5,
    );
  const direct = getLanes(from, to, bounds);
  // In a narrow ring, the way across leads between two other cards.
  const isBlocked = direct.every((lane) =>
    nodes.some((box) => others.includes(box) && pathCrossesBox(lane, box)),
  );
  const vertical = isBlocked && getVerticalLane(from, to, bounds);
  const lanes = (vertical ? [vertical] : direct).filter(
    (lane) => !isOncoming(lane) && !others.some((box) => pathCrossesBox(lane, box)),
  );
  // In a wide ring of five or more, a lane on the outside crosses the links between neighbours.
  const cards = nodes.filter(({ width }) => width === from.width);
  return cards.length > 4 && bounds.width > 4 * from.width ? lanes.toReversed() : lanes;
}

/**
 * A straight arrow with a free place of this size on it; null if there is none.
 * @param mayCross allows it to pass behind labels
 */
export function getStraightRoute(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  obstacles: Obstacles,
  mayCross: boolean,
): Route | null {
  const { labels } = obstacles;
  for (const path of getOpenLanes(from, to, obstacles, mayCross ? [] : labels))
    for (const rest of LANE_POSITIONS) {
      const label = { ...interpolate(...path, rest), ...size };
      if (!labels.some((other) => centeredBoxesOverlap(label, other))) return { path, label, rest };
    }
  return null;
}

/** The arrow on the link itself, whatever it overlaps. `along` is from 0 to 1. */
export function getDirectRoute(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  along: number,
  bounds: Size,
): Route {
  const center =
    from === to
      ? getLoopPosition(from, size, from.y < bounds.height / 2 ? along * 3 : -along * 3, 1.7)
      : interpolate(getEdgePoint(from, to), getEdgePoint(to, from), along);
  return createRoute(from, to, { ...center, ...size });
}

function* getLabelPositions(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
): Generator<[Point, cost: number]> {
  if (from === to) {
    for (const { angle, gap, cost } of LOOP_POSITIONS)
      yield [getLoopPosition(from, size, angle, gap), cost];
    return;
  }
  const [start, end] = [getEdgePoint(from, to), getEdgePoint(to, from)];
  const direction = getDirection(from, to);
  for (const { along, aside, cost } of LINK_POSITIONS) {
    const { x, y } = interpolate(start, end, along);
    yield [{ x: x - direction.y * aside, y: y + direction.x * aside }, cost];
  }
}

function getLoopPosition(node: CenteredBox, label: Size, angle: number, gap: number): Point {
  const around = { ...node, width: node.width + label.width, height: node.height + label.height };
  const far = { x: node.x + 100 * Math.cos(angle), y: node.y + 100 * Math.sin(angle) };
  return getEdgePoint(around, far, gap);
}

const createRoute = (from: CenteredBox, to: CenteredBox, label: CenteredBox): Route =>
  from === to ? createLoop(from, label) : createCurve(from, to, label);

/** A quadratic curve through the label's centre. */
function createCurve(from: CenteredBox, to: CenteredBox, label: CenteredBox): Route {
  const [start, end] = [getEdgePoint(from, label), getEdgePoint(to, label, 0.15)];
  const [before, after] = [distance(start, label), distance(label, end)];
  const rest = clamp(before / (before + after || 1), 0.15, 0.85);
  const solve = (axis: 'x' | 'y') =>
    (label[axis] - (1 - rest) ** 2 * start[axis] - rest ** 2 * end[axis]) / (2 * rest * (1 - rest));
  const control = { x: solve('x'), y: solve('y') };
  const path = Array.from({ length: SEGMENTS + 1 }, (_, i) => {
    const t = i / SEGMENTS;
    return interpolate(interpolate(start, control, t), interpolate(control, end, t), t);
  });
  return { path, label, rest };
}

/** Half an ellipse that leaves the node, turns in the label and comes back. */
function createLoop(node: CenteredBox, label: CenteredBox): Route {
  const base = getEdgePoint(node, label);
  const direction = getDirection(base, label);
  const radius = Math.min(LOOP_RADIUS, Math.max(label.height, label.width / 3) / 2);
  const getEnd = (side: number) => {
    const beside = {
      x: base.x - direction.y * radius * side,
      y: base.y + direction.x * radius * side,
    };
    return getEdgePoint(node, interpolate(node, beside, 10), 0.1);
  };
  const [start, end] = [getEnd(1), getEnd(-1)];
  const middle = interpolate(start, end, 0.5);
  const path = Array.from({ length: LOOP_SEGMENTS + 1 }, (_, i) => {
    const angle = (Math.PI * i) / LOOP_SEGMENTS;
    const { x, y } = interpolate(middle, start, Math.cos(angle));
    const out = Math.sin(angle);
    return { x: x + (label.x - middle.x) * out, y: y + (label.y - middle.y) * out };
  });
  return { path, label, rest: 0.5 };
}
