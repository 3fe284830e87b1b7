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

/**
 * The cost of each line of text in an annotation, used to compare its possible placements. A cost
 * of 1 is as bad as being 1 em further from the servers that the annotation describes.
 */
const WRAP_COST = 2.5;
const CROSSING_COST = 18;
/**
 * How much nearer, in em, an annotation must be to a server that it describes than to any other
 * server or client. In a position without this margin, it seems to describe the wrong node, so the
 * layout adds `STRAY_COST` to that position's cost.
 */
const STRAY_MARGIN = 1.5;
const STRAY_COST = 50;
const OFF_GROUND_COST = 7;
/**
 * The distance, in em, that a majority's label should keep from unrelated servers and clients when
 * it is outside the majority's outline. The layout penalizes positions that are nearer.
 */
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
 * Finds a position for a text annotation among the server cards that it describes, on one line or
 * wrapped. The annotation avoids the diagram's lines and the `reserved` boxes if it can, and
 * prefers to be inside the polygon `ground`. Returns null if it fits nowhere.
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
/**
 * A memoized `searchForPlace`, keyed by the search's JSON. A search for an annotation's position
 * tries thousands of candidates, and most steps of a run would repeat the previous search.
 */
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
    // The best position on the coarse grid rules out most positions on the fine grid.
    for (const steps of [8, 48]) visitGrid(bounds, steps, (point) => tryAt(point, lines, size));
  }
  return best;
}

function visitGrid({ width, height }: Size, steps: number, visit: (point: Point) => void): void {
  for (let row = 0; row <= steps; row++)
    for (let column = 0; column <= steps; column++)
      visit({ x: (column * width) / steps, y: (row * height) / steps });
}

/**
 * Returns a text annotation at the first of `places` where it covers no node, text or line and
 * where `isAllowed` accepts it. Null if there is no such place.
 */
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
