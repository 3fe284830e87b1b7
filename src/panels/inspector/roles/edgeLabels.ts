import { getTextWidth } from '../../../diagrams/textWidth';
import { type Box, boxesOverlap, getBoxAround, type Point } from '../../../lib/geometry';
import { formatMachineEvent } from './statechartLabels';
import { STATE_NODE_SIZE, type StatechartEdge, type StatechartLayout } from './statechartLayout';

/** The events that trigger an arrow, one on each line. */
export interface EdgeLabel {
  readonly edge: StatechartEdge;
  readonly lines: readonly string[];
  readonly box: Box;
}

export const LABEL_LINE_HEIGHT = 15;
/** Labels are 13 px, in a lighter and narrower weight than the estimate assumes. */
const FONT_SIZE = 13 * 0.95;
const PADDING = 3;
/** Labels that are this close begin to read as one. */
const LABEL_GAPS = [4, 10, 18];

/** As fractions of the line, best first. */
const POSITIONS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
const COST = { overlap: 1000, line: 60, nearLabel: 12, position: 1 };
const PASSES = 3;

/** Labels the arrows between states, away from the states, other arrows and each other. */
export function placeEdgeLabels(layout: StatechartLayout): readonly EdgeLabel[] {
  const states = layout.nodes.map((node) => getBoxAround(node, STATE_NODE_SIZE));
  const dots = new Map(layout.edges.map((edge) => [edge, sampleLine(edge.points)]));
  const placed = new Map<StatechartEdge, EdgeLabel>();

  function getCost(edge: StatechartEdge, box: Box): number {
    const labels = [...placed.values()].filter((label) => label.edge !== edge);
    const obstacles = [...states, ...labels.map((label) => label.box)];
    // The first and the last line belong to the labels of the loops.
    const isInside =
      box.x >= 0 &&
      box.y > LABEL_LINE_HEIGHT &&
      box.x + box.width <= layout.width &&
      box.y + box.height < layout.height - LABEL_LINE_HEIGHT;
    let cost = COST.overlap * (obstacles.filter((it) => boxesOverlap(it, box)).length + +!isInside);
    for (const gap of LABEL_GAPS)
      cost += COST.nearLabel * labels.filter((it) => boxesOverlap(it.box, box, gap)).length;
    for (const [other, points] of dots)
      if (other !== edge && points.some((point) => boxesOverlap(getBoxAround(point, DOT), box)))
        cost += COST.line;
    return cost;
  }

  const unplaced = layout.edges
    .filter((edge) => edge.from !== edge.to)
    .map((edge) => {
      const events = edge.transitions.map(({ event }) => event);
      return { edge, lines: [...new Set(events)].map(formatMachineEvent) };
    })
    .sort((a, b) => getLabelWidth(b.lines) - getLabelWidth(a.lines));
  // Wide labels choose first. Later passes move a label out of the way of those placed after it.
  for (let pass = 0; pass < PASSES; pass++) {
    for (const { edge, lines } of unplaced) {
      const hasOpposite = layout.edges.some(
        (other) => other.from === edge.to && other.to === edge.from,
      );
      const best = getCandidates(edge, lines, hasOpposite)
        .map(({ box, rank }) => ({ box, cost: getCost(edge, box) + rank * COST.position }))
        .reduce((a, b) => (b.cost < a.cost ? b : a));
      placed.set(edge, { edge, lines, box: best.box });
    }
  }
  return [...placed.values()];
}

/** Boxes along the edge's first segment, ranked by how clearly they belong to it. */
function getCandidates(
  { points }: StatechartEdge,
  lines: readonly string[],
  hasOpposite: boolean,
): readonly { readonly box: Box; readonly rank: number }[] {
  const [a, b] = points as readonly [Point, Point];
  const width = getLabelWidth(lines);
  const height = LABEL_LINE_HEIGHT * lines.length;
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const normal = { x: (b.y - a.y) / length, y: (a.x - b.x) / length };
  const clearance = (Math.abs(normal.x) * width + Math.abs(normal.y) * height) / 2 + PADDING;
  // 0 is on the line, and -1 the side away from an arrow in the opposite direction.
  const sides = hasOpposite ? [-1] : a.y === b.y ? [1, -1] : [0, -1, 1];
  return POSITIONS.flatMap((position, i) =>
    sides.map((side, preference) => {
      const x = a.x + (b.x - a.x) * position + normal.x * clearance * side;
      const y = a.y + (b.y - a.y) * position + normal.y * clearance * side;
      const rank = i + preference * POSITIONS.length;
      return { box: getBoxAround({ x, y }, { width, height }), rank };
    }),
  );
}

export const getLabelWidth = (lines: readonly string[]): number =>
  FONT_SIZE * Math.max(...lines.map((line) => getTextWidth(line))) + 2 * PADDING;

const DOT = { width: 2, height: 2 };
const SAMPLE_DISTANCE = 4;

function sampleLine(corners: readonly Point[]): readonly Point[] {
  return corners.slice(1).flatMap((b, i) => {
    const a = corners[i] as Point;
    const count = Math.ceil(Math.hypot(b.x - a.x, b.y - a.y) / SAMPLE_DISTANCE);
    return Array.from({ length: count + 1 }, (_, n) => ({
      x: a.x + ((b.x - a.x) * n) / count,
      y: a.y + ((b.y - a.y) * n) / count,
    }));
  });
}
