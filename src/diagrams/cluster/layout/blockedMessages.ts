/* A message that a partition has stopped ends at the partition's line. Beyond it, it would seem to have got through. */

import { pairs } from 'd3-array';
import type { Point } from '../../../lib/geometry';
import type { MessageModel } from '../types';
import { type CenteredBox, getDirection, interpolate } from './geometry';
import { type Drawing, HANDLE, type PlacedMessage } from './placeMessages';
import { findFreeBox } from './placeNotes';
import { ARROWHEAD_LENGTH, getDirectRoute } from './routeArrow';
import { getLabelSize } from './textLayout';

/** From an arrow's end to the middle of its label, in the order in which they are tried. */
const LABEL_DISTANCES = [2, 3, 4, 5, 6];

/** Places the dropped messages that would cross the line, and labels the first of each group. */
export function placeBlockedMessages(
  messages: readonly MessageModel[],
  boxes: ReadonlyMap<number, CenteredBox>,
  partition: readonly Point[],
  drawing: Drawing,
): PlacedMessage[] {
  const blocked = messages.flatMap((message) => {
    const from = boxes.get(message.from);
    const to = boxes.get(message.to);
    if (message.state !== 'dropped' || !from || !to) return [];
    const route = getDirectRoute(from, to, HANDLE, 0.5, drawing.bounds);
    const start = route.path[0] as Point;
    const crossing = findCrossing(start, route.path.at(-1) as Point, partition);
    if (!crossing) return [];
    // The cross is drawn just before the arrow's tip.
    const tip = move(crossing, getDirection(start, crossing), 0.6 * ARROWHEAD_LENGTH);
    const label = { ...crossing, ...HANDLE };
    return { ...route, path: [start, tip], label, message, ends: [from, to] };
  });
  drawing.paths.push(...blocked.map(({ path }) => path));

  const labelledGroups = new Set<string | undefined>();
  return blocked.map((placed) => {
    const { group, lines, isMinor } = placed.message;
    const isRepeat = group !== undefined && labelledGroups.has(group);
    const obstacles = { ...drawing, paths: [...drawing.paths, partition] };
    const needsLabel = !isRepeat && !isMinor;
    const label =
      needsLabel && findFreeBox(listAround(placed.label), getLabelSize(lines), obstacles);
    if (!label) return { ...placed, visibleLines: 0, isRepeat };
    labelledGroups.add(group);
    drawing.labels.push(label);
    return { ...placed, label, visibleLines: lines.length, isRepeat };
  });
}

const move = ({ x, y }: Point, direction: Point, length: number): Point => ({
  x: x + direction.x * length,
  y: y + direction.y * length,
});

const DIRECTIONS: readonly Point[] = [0, 1, -1].flatMap((x) => [0.7, -0.7].map((y) => ({ x, y })));

const listAround = (point: Point): Point[] =>
  LABEL_DISTANCES.flatMap((length) => DIRECTIONS.map((one) => move(point, one, length)));

/** Its sign says on which side of the line from `a` to `b` the point lies, and its size how far. */
const getSide = (a: Point, b: Point, { x, y }: Point): number =>
  (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);

function findCrossing(start: Point, end: Point, line: readonly Point[]): Point | null {
  for (const [a, b] of pairs(line)) {
    const startSide = getSide(a, b, start);
    const endSide = getSide(a, b, end);
    const passesBetween = getSide(start, end, a) * getSide(start, end, b) <= 0;
    if (passesBetween && startSide * endSide < 0)
      return interpolate(start, end, startSide / (startSide - endSide));
  }
  return null;
}
