import type { Point, Size } from '../../../lib/geometry';
import {
  boxesOverlap,
  type CenteredBox,
  distance,
  fitBox,
  getConvexHull,
  interpolate,
  isInHull,
  pathCrossesBox,
  toSvgPath,
} from './geometry';
import { getLinkLine } from './lanes';
import type { ClusterModel, ServerModel, TextLine } from './model';
import type { ClientBox, NodeLayout } from './nodeLayout';
import { getPartitionLine } from './partitionLine';
import { type PlacedMessage, placeMessages } from './placeMessages';
import type { Obstacles } from './routeArrow';
import { countLines, getLabelSize, getTextWidth, LINE_HEIGHT } from './textLayout';

export interface PlacedLink {
  readonly ends: readonly [number, number];
  readonly path: readonly [Point, Point];
  readonly isCut: boolean;
}

export interface PlacedNote {
  readonly kind: 'cut' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
}

export interface Scene {
  readonly links: readonly PlacedLink[];
  /** Drawn instead of the links. */
  readonly partition: readonly [Point, Point] | null;
  /** SVG paths. */
  readonly quorums: readonly string[];
  /** Sorted by id, so that elements keep their order and their focus. */
  readonly messages: readonly PlacedMessage[];
  readonly notes: readonly PlacedNote[];
  readonly violation: { readonly box: CenteredBox; readonly detail: string | null } | null;
}

/** Fits the title on one line. */
const MIN_BANNER_WIDTH = 11;
const MAX_CUT_LABELS = 8;
/** More idle links than these only clutter a slide. */
const MAX_IDLE_LINKS = 4;
/** Between a line and the centre of its label. */
const BESIDE_LINE = 1.7;

/**
 * Places everything that lies between the nodes, the most important first.
 * @param isSlide draws a partition as one line where possible, and never shortens a label that fits
 */
export function layoutScene(model: ClusterModel, layout: NodeLayout, isSlide = false): Scene {
  const { bounds } = layout;
  const boxes = getNodeBoxes(model, layout);
  const labels: CenteredBox[] = layout.groups.map(({ titleBox }) => titleBox);
  const paths: (readonly Point[])[] = [];
  const nodes = [...layout.servers, ...getVisibleClients(model, layout)];
  const obstacles = { bounds, nodes, labels, paths };

  // Placed before anything that comes and goes, so that it keeps its place.
  const chosen = placeChosen(model, layout);
  const notes: PlacedNote[] = chosen ? [chosen] : [];
  if (chosen) labels.push(chosen.box);

  const violation = model.violation && placeViolation(model.violation.detail, obstacles);
  if (violation) labels.push(violation.box);

  const messages = placeMessages(model.messages, boxes, obstacles, isSlide);

  function addNote(kind: PlacedNote['kind'], line: TextLine, candidates: readonly Point[]): void {
    const box = findFreeBox(candidates, getLabelSize([line]), obstacles);
    if (!box) return;
    labels.push(box);
    notes.push({ kind, lines: [line], box });
  }

  const cuts = new Set(model.cuts.map(({ from, to }) => `${from} ${to}`));
  const isCut = (from: ServerModel, to: ServerModel) => cuts.has(`${from.id} ${to.id}`);
  const isRing = model.groups.length === 0;
  const partition = isSlide && isRing ? getPartitionLine(model, layout.servers) : null;
  if (partition) {
    paths.push(partition);
    const beside = [0.06, 0.94, 0.15, 0.85, 0.5].flatMap((t) => {
      const { x, y } = interpolate(...partition, t);
      return [1, -1].flatMap((sign) => [
        { x, y: y + sign * BESIDE_LINE },
        { x: x + sign * 2.5 * BESIDE_LINE, y },
      ]);
    });
    addNote('cut', [{ text: 'partition', kind: 'strong' }], beside);
  }

  const pairs = (partition ? [] : model.servers).flatMap((a, i) =>
    model.servers.slice(i + 1).map((b) => [a, b] as const),
  );
  const getGroup = (server: ServerModel) =>
    model.groups.findIndex(({ members }) => members.includes(model.servers.indexOf(server)));
  const neighbours = pairs.filter(([a, b]) => isRing || Math.abs(getGroup(a) - getGroup(b)) === 1);
  const isIdle = (ends: readonly ServerModel[]) =>
    !model.messages.some(({ from, to }) => ends.every(({ id }) => id === from || id === to));
  const drawn = !isSlide
    ? neighbours
    : neighbours.length <= MAX_IDLE_LINKS
      ? neighbours.filter(isIdle)
      : [];
  const links = pairs.flatMap((pair): PlacedLink[] => {
    const [a, b] = pair;
    const path = getLinkLine(
      boxes.get(a.id) as CenteredBox,
      boxes.get(b.id) as CenteredBox,
      bounds,
    );
    const [forward, backward] = [isCut(a, b), isCut(b, a)];
    const [from, to] = forward ? [a, b] : [b, a];
    if (forward !== backward || (forward && cuts.size <= 2 * MAX_CUT_LABELS)) {
      const text = forward === backward ? '× cut' : `× cut ${from.name} to ${to.name}`;
      addNote('cut', [{ text, kind: 'strong' }], getPointsAlong(path));
    }
    const link: PlacedLink = { ends: [a.id, b.id], path, isCut: forward || backward };
    return link.isCut || drawn.includes(pair) ? [link] : [];
  });

  const quorums = model.quorums.map(({ servers, label }) => {
    const members = servers.flatMap((id) => boxes.get(id) ?? []);
    addNote('quorum', [{ text: label, kind: 'strong' }], getPointsAmong(members));
    return getQuorumPath(members, layout.servers);
  });

  messages.sort((a, b) => a.message.id - b.message.id);
  return { links, partition, quorums, messages, notes, violation };
}

export const getVisibleClients = (model: ClusterModel, layout: NodeLayout): readonly ClientBox[] =>
  layout.clients.filter(({ first, last }) =>
    model.clients.slice(first, last + 1).some(({ isHidden }) => !isHidden),
  );

/** Among the servers, clear of the links between them. Its place depends on nothing that is in flight. */
function placeChosen(
  { chosen, slotLabel, groups }: ClusterModel,
  layout: NodeLayout,
): PlacedNote | null {
  if (!chosen) return null;
  const { bounds, servers, clients } = layout;
  const links = servers.flatMap((a, i) =>
    servers.slice(i + 1).map((b) => getLinkLine(a, b, bounds)),
  );
  const labels = layout.groups.map(({ titleBox }) => titleBox);
  const free = { bounds, nodes: [...servers, ...clients], labels, paths: [] };
  const slot: TextLine[] = slotLabel ? [[{ text: `in ${slotLabel}` }]] : [];
  const shapes = [
    [[...chosen, ...slot.flat()]],
    [chosen, ...slot],
    [chosen.slice(0, -1), chosen.slice(-1), ...slot],
  ];
  const tryAt = (points: readonly Point[], paths: Obstacles['paths']): PlacedNote | null => {
    for (const lines of shapes) {
      const box = findFreeBox(points, getLabelSize(lines), { ...free, paths });
      if (box) return { kind: 'chosen', lines, box };
    }
    return null;
  };
  // Below the first server of a ring, or below the last server before the acceptors.
  const above = servers[groups.at(-2)?.members.at(-1) ?? 0] as CenteredBox;
  // In a larger ring, the middle is lower down.
  const top =
    ((groups.length === 0 && servers.length > 4 ? servers[1] : undefined) ?? above).y +
    above.height / 2;
  const below = Array.from({ length: 32 }, (_, i) => ({
    x: above.x,
    y: top + 1.4 + i / 4,
  }));
  const corner =
    groups.length > 0 ? { x: 0.7 * bounds.width, y: bounds.height } : { x: bounds.width, y: 0 };
  const grid = getPointsAround(bounds, corner);
  return tryAt(below, links) ?? tryAt(grid, links) ?? tryAt(grid, []);
}

function getNodeBoxes(model: ClusterModel, layout: NodeLayout): ReadonlyMap<number, CenteredBox> {
  return new Map<number, CenteredBox>([
    ...model.servers.map(({ id }, i) => [id, layout.servers[i] as CenteredBox] as const),
    ...layout.clients.flatMap((box) =>
      model.clients.slice(box.first, box.last + 1).map(({ id }) => [id, box] as const),
    ),
  ]);
}

const getPointsAlong = ([start, end]: readonly [Point, Point]): Point[] =>
  [0.5, 0.38, 0.62, 0.26, 0.74].map((t) => interpolate(start, end, t));

/** Points around the boxes' centre: those within their hull first, then the nearest first. */
function getPointsAmong(boxes: readonly CenteredBox[]): readonly Point[] {
  const hull = getConvexHull(boxes);
  const getMean = (axis: 'x' | 'y') =>
    boxes.reduce((sum, box) => sum + box[axis], 0) / boxes.length;
  const center = { x: getMean('x'), y: getMean('y') };
  const getCost = (point: Point) => distance(point, center) + (isInHull(hull, point) ? 0 : 100);
  return Array.from({ length: 27 * 21 }, (_, i) => ({
    x: center.x + (i % 27) - 13,
    y: center.y + (Math.floor(i / 27) - 10) * 0.6,
  })).sort((a, b) => getCost(a) - getCost(b));
}

/** A grid over the diagram, nearest to `origin` first. */
function getPointsAround({ width, height }: Size, origin: Point): readonly Point[] {
  const points = Array.from({ length: 13 * 13 }, (_, i) => ({
    x: ((i % 13) * width) / 12,
    y: (Math.floor(i / 13) * height) / 12,
  }));
  return points.sort((a, b) => distance(a, origin) - distance(b, origin));
}

function findFreeBox(
  candidates: readonly Point[],
  size: Size,
  obstacles: Obstacles,
): CenteredBox | null {
  const { bounds, nodes, labels, paths } = obstacles;
  for (const center of candidates) {
    const box = fitBox(center, size, bounds);
    const overlaps = (other: CenteredBox) => boxesOverlap(box, other, 0.2);
    if (nodes.some(overlaps) || labels.some(overlaps)) continue;
    if (!paths.some((path) => pathCrossesBox(path, box))) return box;
  }
  return null;
}

/** The banner stays near the top left corner. It drops its detail if space is short, never its title. */
function placeViolation(detail: string, obstacles: Obstacles): Scene['violation'] {
  const { bounds } = obstacles;
  const points = getPointsAround(bounds, { x: 0, y: 0 });
  const words = detail.split(' ').map(getTextWidth);
  for (const width of [22, 18, 15, 12.5, MIN_BANNER_WIDTH]) {
    const height = (countLines(words, width - 1.2) + 1) * LINE_HEIGHT + 0.9;
    const candidates = points.slice(0, width === MIN_BANNER_WIDTH ? 32 : 3);
    const box = findFreeBox(candidates, { width, height }, obstacles);
    if (box) return { box, detail };
  }
  const [wide, narrow] = [
    { width: MIN_BANNER_WIDTH, height: 2.2 },
    { width: 6, height: 3.6 },
  ];
  const box =
    findFreeBox(points.slice(0, 12), wide, obstacles) ??
    findFreeBox(points, narrow, obstacles) ??
    fitBox({ x: 0, y: 0 }, wide, bounds);
  return { box, detail: null };
}

/** The members' convex hull or, if that would touch another server, their boxes joined by lines. */
function getQuorumPath(members: readonly CenteredBox[], servers: readonly CenteredBox[]): string {
  const hull = getConvexHull(members);
  const outline = [...hull, ...hull.slice(0, 1)];
  if (servers.every((server) => members.includes(server) || !pathCrossesBox(outline, server)))
    return `${toSvgPath(hull)}Z`;
  return members
    .map(
      (box, i) => `${toSvgPath(getConvexHull([box]))}Z${toSvgPath([members[i - 1] ?? box, box])}`,
    )
    .join('');
}
