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
} from './geometry';
import { getLinkLine } from './lanes';
import type { ClusterModel, TextLine } from './model';
import type { NodeLayout } from './nodeLayout';
import type { Obstacles } from './routeArrow';
import { countLines, getLabelSize, getTextWidth, LINE_HEIGHT, wrapLine } from './textLayout';

export interface PlacedNote {
  readonly kind: 'cut' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
}

export interface PlacedBanner {
  readonly box: CenteredBox;
  readonly detail: string | null;
}

/** Fits the banner's title on one line. */
const MIN_BANNER_WIDTH = 11;
/** The room to look for, whatever is chosen. A longer text wraps. */
const CHOSEN_SIZES: readonly Size[] = [
  { width: 16, height: 1.85 },
  { width: 11, height: 1.85 },
  { width: 7, height: 3.2 },
];

/** Its place depends only on the layout, so that it stays the same within a run. */
export function placeChosen(
  { chosen, slotLabel, groups }: ClusterModel,
  layout: NodeLayout,
): PlacedNote | null {
  const room = chosen && findChosenRoom(groups, layout);
  if (!chosen || !room) return null;
  const wrap = (line: TextLine): PlacedNote => {
    const lines = wrapLine(line, room.width - 0.8);
    const size = getLabelSize(lines);
    const center = { x: room.x, y: room.y + (size.height - room.height) / 2 };
    return { kind: 'chosen', lines, box: fitBox(center, size, layout.bounds) };
  };
  const note = wrap(slotLabel ? [...chosen, { text: `in ${slotLabel}` }] : chosen);
  return layout.servers.some((card) => boxesOverlap(card, note.box)) ? wrap(chosen) : note;
}

/** Among the servers and clear of their links if possible, and otherwise near a corner. */
function findChosenRoom(groups: ClusterModel['groups'], layout: NodeLayout): CenteredBox | null {
  const { bounds, servers, clients } = layout;
  const links = servers.flatMap((a, i) =>
    servers.slice(i + 1).map((b) => getLinkLine(a, b, bounds)),
  );
  const labels = layout.groups.map(({ titleBox }) => titleBox);
  const obstacles = { bounds, nodes: [...servers, ...clients], labels };
  const find = (points: readonly Point[], paths: Obstacles['paths']) =>
    CHOSEN_SIZES.reduce<CenteredBox | null>(
      (box, size) => box ?? findFreeBox(points, size, { ...obstacles, paths }),
      null,
    );

  // Below the last server before the acceptors or, in a ring, in the middle below its upper servers.
  const inGroup = groups.at(-2)?.members.at(-1);
  const { x } = servers[inGroup ?? 0] as CenteredBox;
  const { y, height } = servers[inGroup ?? (servers.length > 4 ? 1 : 0)] as CenteredBox;
  const below = Array.from({ length: servers.length > 4 ? 32 : 16 }, (_, i) => ({
    x,
    y: y + height / 2 + 1.4 + i / 4,
  }));
  const corner =
    groups.length > 0 ? { x: 0.7 * bounds.width, y: bounds.height } : { x: bounds.width, y: 0 };
  const grid = getPointsAround(bounds, corner);
  return find(below, links) ?? find(grid.slice(0, 3), links) ?? find(grid, links) ?? find(grid, []);
}

export const getPointsAlong = ([start, end]: readonly [Point, Point]): Point[] =>
  [0.5, 0.38, 0.62, 0.26, 0.74].map((t) => interpolate(start, end, t));

/** Points around the boxes' centre: those within their hull first, then the nearest first. */
export function getPointsAmong(boxes: readonly CenteredBox[]): readonly Point[] {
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

export function findFreeBox(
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
export function placeViolation(detail: string, obstacles: Obstacles): PlacedBanner {
  const { bounds } = obstacles;
  const points = getPointsAround(bounds, { x: 0, y: 0 });
  const words = detail.split(' ').map(getTextWidth);
  for (const width of [22, 18, 15, 12.5, MIN_BANNER_WIDTH, 7.4]) {
    if (words.some((word) => word > width - 1.2)) continue;
    const titleLines = width < MIN_BANNER_WIDTH ? 2.2 : 1;
    const height = (countLines(words, width - 1.2) + titleLines) * LINE_HEIGHT + 0.9;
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
