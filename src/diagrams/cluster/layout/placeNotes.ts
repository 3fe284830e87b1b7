import { mean } from 'd3-array';
import type { Point, Size } from '../../../lib/geometry';
import { clamp } from '../../../lib/geometry';
import { isJsonEqual } from '../../../lib/json';
import { memoize } from '../../../lib/memoize';
import { countLines, getTextWidth } from '../../textWidth';
import type { QuorumModel, TextLine } from '../types';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  distance,
  fitBox,
  growBox,
  interpolate,
  pathCrossesBox,
} from './geometry';
import type { Obstacles } from './routeArrow';
import { getLabelSize, LINE_HEIGHT, PART_GAP, wrapLine } from './textLayout';

export interface PlacedNote {
  readonly kind: 'cut' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
  /** The colour of its quorum. */
  readonly styleIndex?: QuorumModel['styleIndex'];
}

export interface PlacedBanner {
  readonly box: CenteredBox;
  readonly detail: string | null;
  /** The size of its text, relative to the diagram's. */
  readonly scale: number;
}

/** Fits the banner's title on one line. */
const MIN_BANNER_WIDTH = 10;
/** A longer detail takes two lines. */
const MAX_BANNER_LINE = 17;
/** Between the banner and a card, where there is room. */
const BANNER_MARGIN = 1;
/** What it costs, as a distance in em, to give a label another line or to lay it over a line. */
const WRAP_COST = 2.5;
const CROSSING_COST = 12;
/** For a label that is not nearer, by the margin, to one of its cards than to any other. */
const STRAY_MARGIN = 1.5;
const STRAY_COST = 30;
const TOP_LEFT: Point = { x: 0, y: 0 };

/**
 * Places a label between the cards that it is about, on one line or wrapped.
 * @param reserved room that others may need, which it leaves free if it can, as it does the paths
 */
export function placeAmong(
  label: TextLine,
  cards: readonly CenteredBox[],
  { bounds, nodes, labels, paths }: Obstacles,
  reserved: readonly CenteredBox[] = [],
): NotePlace | null {
  const taken = [...nodes, ...labels];
  const strangers = nodes.filter((node) => !cards.includes(node));
  const search: NoteSearch = { label, cards, strangers, taken, reserved, paths, bounds };
  return searchOnce(JSON.stringify(search));
}

type NotePlace = Pick<PlacedNote, 'lines' | 'box'>;

interface NoteSearch
  extends Pick<Obstacles, 'bounds' | 'paths'>,
    Record<'cards' | 'strangers' | 'taken' | 'reserved', readonly CenteredBox[]> {
  readonly label: TextLine;
}

const MAX_CACHED_SEARCHES = 8;
/** A search tries thousands of places, and most steps of a run would repeat the last one. */
const searchOnce = memoize((json) => searchForPlace(JSON.parse(json)), MAX_CACHED_SEARCHES);

function searchForPlace(search: NoteSearch): NotePlace | null {
  const { label, cards, strangers, taken, reserved, paths, bounds } = search;
  const center = { x: mean(cards, ({ x }) => x) ?? 0, y: mean(cards, ({ y }) => y) ?? 0 };
  let best: NotePlace | null = null;
  let bestCost = Number.POSITIVE_INFINITY;
  function tryAt(point: Point, lines: readonly TextLine[], size: Size): void {
    let cost = distance(point, center) + WRAP_COST * lines.length;
    if (cost >= bestCost) return;
    const box = fitBox(point, size, bounds);
    for (const other of taken) if (centeredBoxesOverlap(box, other, 0.3)) return;
    if (getGap(box, strangers) < getGap(box, cards) + STRAY_MARGIN) cost += STRAY_COST;
    for (const path of paths) if (pathCrossesBox(path, box)) cost += CROSSING_COST;
    if (cost >= bestCost) return;
    if (reserved.some((other) => centeredBoxesOverlap(box, other))) cost += CROSSING_COST;
    if (cost < bestCost) [best, bestCost] = [{ lines, box }, cost];
  }
  const wrappings = [bounds.width, 12, 9, 6].map((width) => wrapLine(label, width));
  for (const [i, lines] of wrappings.entries()) {
    if (isJsonEqual(lines, wrappings[i - 1])) continue;
    const size = getLabelSize(lines);
    visitGrid(bounds, 48, (point) => tryAt(point, lines, size));
  }
  return best;
}

/** From a box to the nearest of the others. */
function getGap(box: CenteredBox, others: readonly CenteredBox[]): number {
  let squared = Number.POSITIVE_INFINITY;
  for (const { x, y, width, height } of others) {
    const dx = Math.max(0, Math.abs(x - box.x) - (width + box.width) / 2);
    const dy = Math.max(0, Math.abs(y - box.y) - (height + box.height) / 2);
    squared = Math.min(squared, dx * dx + dy * dy);
  }
  return Math.sqrt(squared);
}

export const getPointsAlong = ([start, end]: readonly [Point, Point]): Point[] =>
  [0.5, 0.38, 0.62, 0.26, 0.74].map((t) => interpolate(start, end, t));

function visitGrid({ width, height }: Size, steps: number, visit: (point: Point) => void): void {
  for (let row = 0; row <= steps; row++)
    for (let column = 0; column <= steps; column++)
      visit({ x: (column * width) / steps, y: (row * height) / steps });
}

export function findFreeBox(
  candidates: readonly Point[],
  size: Size,
  obstacles: Obstacles,
): CenteredBox | null {
  const { bounds, nodes, labels, paths } = obstacles;
  for (const center of candidates) {
    const box = fitBox(center, size, bounds);
    const overlaps = (other: CenteredBox) => centeredBoxesOverlap(box, other, 0.2);
    if (nodes.some(overlaps) || labels.some(overlaps)) continue;
    if (!paths.some((path) => pathCrossesBox(path, box))) return box;
  }
  return null;
}

/**
 * The banner stands in a top corner if it can. It grows less than the cards do, and drops its detail
 * if space is short, never its title.
 */
export function placeViolation(detail: string, obstacles: Obstacles, zoom: number): PlacedBanner {
  const { bounds, nodes } = obstacles;
  const scale = clamp(1.02 / zoom, 0.8, 1);
  const points: Point[] = [];
  visitGrid(bounds, 12, (point) => points.push(point));
  points.sort((a, b) => distance(a, TOP_LEFT) - distance(b, TOP_LEFT));
  const corners = [0, bounds.width].map((x) => ({ x, y: 0 }));
  const words = detail.split(' ').map((word) => getTextWidth(word));
  const length = getTextWidth(detail) + 0.1 * words.length + 1.2;
  const snug = Math.max(MIN_BANNER_WIDTH, length > MAX_BANNER_LINE ? length / 2 + 2.5 : length);
  const sizes = [snug, MIN_BANNER_WIDTH, 7.4]
    .filter((width) => words.every((word) => word <= width - 1.2))
    .map((width) => {
      const lines = countLines(words, width - 1.2, PART_GAP) + (width < MIN_BANNER_WIDTH ? 2 : 1);
      return { width: width * scale, height: (lines * LINE_HEIGHT + 0.6) * scale };
    });
  const find = (candidates: readonly Point[], choices: readonly Size[], margin = 0) => {
    const padded = nodes.map((node) => growBox(node, margin));
    return choices.reduce<CenteredBox | null>(
      (box, size) => box ?? findFreeBox(candidates, size, { ...obstacles, nodes: padded }),
      null,
    );
  };
  const full =
    find(corners, sizes.slice(0, 2), BANNER_MARGIN) ??
    find(corners, sizes) ??
    find(points.slice(0, 32), sizes.slice(0, 2));
  if (full) return { box: full, detail, scale };
  const wide = { width: MIN_BANNER_WIDTH * scale, height: 2 * scale };
  const narrow = { width: 6 * scale, height: 3.3 * scale };
  const box =
    find([...corners, ...points.slice(0, 12)], [wide]) ??
    find(points, [narrow]) ??
    fitBox(TOP_LEFT, wide, bounds);
  return { box, detail: null, scale };
}
