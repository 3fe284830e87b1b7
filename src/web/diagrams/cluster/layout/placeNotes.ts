import { mean } from 'd3-array';
import type { Point, Size } from '#lib/geometry';
import { isJsonEqual } from '#lib/json';
import { memoize } from '#lib/memoize';
import type { TextLine } from '../types.ts';
import { type Drawing, getHeadBox, type PlacedNote } from './drawing.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  distance,
  fitBox,
  getGap,
  isInHull,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import { getNoteSize, wrapLine } from './textLayout.ts';

/** The cost of each line of a note, counted like a distance in em. */
const WRAP_COST = 2.5;
const CROSSING_COST = 18;
/**
 * How much nearer a note must be to a server that it describes than to any other node. Otherwise it
 * seems to describe that node, and costs `STRAY_COST`.
 */
const STRAY_MARGIN = 1.5;
const STRAY_COST = 50;
const OFF_GROUND_COST = 7;
/** The distance within which an unrelated node adds to the cost of a note outside its majority's shape. */
const STRANGER_REACH = 10;
const EDGE_GAP = 0.3;

const listTaken = ({ nodes, labels, arrows }: Drawing): readonly CenteredBox[] => [
  ...nodes,
  ...labels,
  ...arrows.map(getHeadBox),
];

const listPaths = ({ edges, arrows }: Drawing): readonly Path[] => [
  ...edges,
  ...arrows.flatMap(({ message, path }) => (message.isMinor ? [] : [path])),
];

/**
 * Finds a place for a note among the cards that it is about, on one line or wrapped. It keeps off
 * the lines and the `reserved` boxes if it can, and prefers to stand inside the polygon `ground`.
 */
export function placeAmong(
  label: TextLine,
  cards: readonly CenteredBox[],
  drawing: Drawing,
  { reserved = [], ground = [] }: Partial<Pick<NoteSearch, 'reserved' | 'ground'>>,
): NotePlace | null {
  const { bounds, nodes } = drawing;
  const taken = listTaken(drawing);
  const paths = listPaths(drawing);
  const strangers = nodes.filter((node) => !cards.includes(node));
  const search: NoteSearch = { label, cards, strangers, taken, reserved, ground, paths, bounds };
  return searchOnce(JSON.stringify(search));
}

type NotePlace = Pick<PlacedNote, 'lines' | 'box'>;

interface NoteSearch
  extends Pick<Drawing, 'bounds'>,
    Record<'cards' | 'strangers' | 'taken' | 'reserved', readonly CenteredBox[]> {
  readonly label: TextLine;
  readonly ground: Path;
  readonly paths: readonly Path[];
}

const MAX_CACHED_SEARCHES = 8;
/** Finds a note's place, with a cache. A search tries thousands of places, and most steps of a run would repeat the last search. */
const searchOnce = memoize((json) => searchForPlace(JSON.parse(json)), MAX_CACHED_SEARCHES);

function searchForPlace(search: NoteSearch): NotePlace | null {
  const { label, cards, strangers, taken, reserved, ground, paths, bounds } = search;
  const center = { x: mean(cards, ({ x }) => x) ?? 0, y: mean(cards, ({ y }) => y) ?? 0 };
  let best: NotePlace | null = null;
  let bestCost = Number.POSITIVE_INFINITY;
  function tryAt(point: Point, lines: readonly TextLine[], size: Size): void {
    let cost = distance(point, center) + WRAP_COST * lines.length;
    if (cost >= bestCost) return;
    const box = fitBox(point, size, bounds, EDGE_GAP);
    for (const other of taken) if (centeredBoxesOverlap(box, other, 0.3)) return;
    const isOnGround = isInHull(ground, box);
    const strangerGap = getGap(box, strangers);
    const isStray = strangerGap < getGap(box, cards) + STRAY_MARGIN;
    if (!isOnGround) cost += isStray ? STRAY_COST : OFF_GROUND_COST;
    if (!isOnGround && ground.length > 0) cost += Math.max(0, STRANGER_REACH - strangerGap);
    for (const path of paths) if (pathCrossesBox(path, box)) cost += CROSSING_COST;
    if (cost >= bestCost) return;
    if (reserved.some((other) => centeredBoxesOverlap(box, other))) cost += CROSSING_COST;
    if (cost < bestCost) [best, bestCost] = [{ lines, box }, cost];
  }
  const wrappings = [bounds.width, 12, 9, 6, 4].map((width) => wrapLine(label, width));
  for (const [i, lines] of wrappings.entries()) {
    if (isJsonEqual(lines, wrappings[i - 1])) continue;
    const size = getNoteSize(lines);
    // The coarse grid's best place rules out most of the fine one.
    for (const steps of [8, 48]) visitGrid(bounds, steps, (point) => tryAt(point, lines, size));
  }
  return best;
}

function visitGrid({ width, height }: Size, steps: number, visit: (point: Point) => void): void {
  for (let row = 0; row <= steps; row++)
    for (let column = 0; column <= steps; column++)
      visit({ x: (column * width) / steps, y: (row * height) / steps });
}

/** A note at the first place that is free of texts and lines. Null if there is none. */
export function findNote(
  kind: PlacedNote['kind'],
  line: TextLine,
  places: readonly Point[],
  drawing: Drawing,
  isAllowed: (box: CenteredBox) => boolean = () => true,
): PlacedNote | null {
  const size = getNoteSize([line]);
  const taken = listTaken(drawing);
  const boxes = places.map((place) => fitBox(place, size, drawing.bounds, EDGE_GAP));
  const paths = listPaths(drawing);
  const box = boxes.find(
    (one) =>
      isAllowed(one) &&
      !taken.some((other) => centeredBoxesOverlap(one, other, 0.2)) &&
      !paths.some((path) => pathCrossesBox(path, one)),
  );
  return box ? { kind, lines: [line], box } : null;
}

export function markIfCrossed(note: PlacedNote, drawing: Drawing): PlacedNote {
  return { ...note, isCrossed: listPaths(drawing).some((path) => pathCrossesBox(path, note.box)) };
}
