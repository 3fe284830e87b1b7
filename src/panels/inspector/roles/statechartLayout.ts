import type { Point } from '../../../lib/geometry';
import type { GridPosition, StatechartGrid } from '../../../protocols/roleStatecharts';
import type { RoleChart } from '../../../session/views/roleViews';
import type { StatechartTransition } from '../../../session/views/statecharts';

/** `x` and `y` are the state's centre. */
export interface StatechartNode extends Point {
  readonly state: string;
}

/** All transitions from one state to another (or to itself), drawn as one line. */
export interface StatechartEdge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly path: string;
  /** The arrowhead's position, and its direction in degrees. */
  readonly tip: Point & { readonly angle: number };
  /** The corners of the line, from start to end. */
  readonly points: readonly Point[];
  readonly transitions: readonly StatechartTransition[];
}

export interface StatechartLayout {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly StatechartNode[];
  readonly edges: readonly StatechartEdge[];
}

/** A state has its name above its discs. */
export const STATE_NODE_SIZE = { width: 88, height: 46 } as const;

/** A chart is `narrow` in a panel, and `low` beside others below the diagrams. */
export type ChartShape = 'narrow' | 'low';

/** From the first column to the last, and from row to row. */
const SPANS = {
  narrow: { usual: { x: 230, y: 120 }, large: { x: 280, y: 200 } },
  low: { usual: { x: 190, y: 112 }, large: { x: 400, y: 126 } },
};
/** A chart of one state needs width only for its loop's label. */
const LONE_STATE_SPAN = 70;
const MAX_USUAL_ARROWS = 3;
/** From a state's centre to the chart's edge, with room for a loop and its label. */
const MARGIN = { x: 46, y: 54 };
const LOOP_HEIGHT = 13;
/** Half the distance between two arrows in opposite directions. */
const PARALLEL_OFFSET = 5;

/** Has only the states and transitions that the run's edition and settings can reach. */
export function layoutStatechart(
  { chart, states, used }: RoleChart,
  shape: ChartShape,
): StatechartLayout {
  const moves = [...used].filter(({ from, to }) => from !== to);
  const arrowCount = new Set(moves.map(({ from, to }) => `${from} ${to}`)).size;
  const span = SPANS[shape][arrowCount > MAX_USUAL_ARROWS ? 'large' : 'usual'];
  const nodes = placeStates(states, chart.grid, span);
  const pairs = new Map<string, StatechartTransition[]>();
  for (const transition of chart.transitions.filter((one) => used.has(one))) {
    const id = `${transition.from} ${transition.to}`;
    pairs.set(id, [...(pairs.get(id) ?? []), transition]);
  }
  const edges = [...pairs].map(([id, transitions]) => edgeOf(nodes, id, transitions, pairs));
  const lowest = Math.max(...nodes.map(({ y }) => y));
  const width = nodes.length > 1 ? span.x : LONE_STATE_SPAN;
  return { width: width + 2 * MARGIN.x, height: lowest + MARGIN.y, nodes, edges };
}

const toPoint = ([column, row]: GridPosition, span: Point): Point => ({
  x: Math.round(MARGIN.x + column * span.x),
  y: Math.round(MARGIN.y + row * span.y),
});

/** States without a fixed position are placed below the others. */
function placeStates(
  states: readonly string[],
  grid: StatechartGrid,
  span: Point,
): StatechartNode[] {
  const places = grid.states;
  const known = states.filter((state) => places[state]);
  const below = 1 + Math.max(-1, ...known.map((state) => places[state]?.[1] ?? 0));
  let unplacedCount = 0;
  return states.map((state) => {
    const position = places[state] ?? [unplacedCount % 2, below + Math.floor(unplacedCount++ / 2)];
    return { state, ...toPoint(position, span) };
  });
}

function edgeOf(
  nodes: readonly StatechartNode[],
  id: string,
  transitions: readonly StatechartTransition[],
  pairs: ReadonlyMap<string, unknown>,
): StatechartEdge {
  const [{ from, to }] = transitions as [StatechartTransition];
  const a = nodes.find(({ state }) => state === from) as StatechartNode;
  const b = nodes.find(({ state }) => state === to) as StatechartNode;
  const shared = { id, from, to, transitions };
  if (a === b) return { ...shared, ...getLoopShape(a) };
  return { ...shared, ...getStraightShape(a, b, pairs.has(`${to} ${from}`) ? PARALLEL_OFFSET : 0) };
}

type EdgeShape = Pick<StatechartEdge, 'path' | 'tip' | 'points'>;

/** A small loop above a state of the first row, and below any other. Its first point is its summit. */
function getLoopShape({ x, y }: Point): EdgeShape {
  const side = y === MARGIN.y ? -1 : 1;
  const edge = y + (side * STATE_NODE_SIZE.height) / 2;
  const out = edge + side * 1.3 * LOOP_HEIGHT;
  const path = `M${x - 8} ${edge}C${x - 14} ${out} ${x + 14} ${out} ${x + 8} ${edge}`;
  const tip = { x: x + 8, y: edge, angle: -side * 95 };
  return { path, tip, points: [{ x, y: edge + side * LOOP_HEIGHT }, tip] };
}

function getStraightShape(a: Point, b: Point, apart: number): EdgeShape {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const unit = { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
  const shift = { x: -unit.y * apart, y: unit.x * apart };
  const start = getBorderPoint(a, unit, shift);
  const end = getBorderPoint(b, { x: -unit.x, y: -unit.y }, shift);
  const angle = (Math.atan2(unit.y, unit.x) * 180) / Math.PI;
  const path = `M${round(start.x)} ${round(start.y)}L${round(end.x)} ${round(end.y)}`;
  const tip = { x: round(end.x), y: round(end.y), angle: round(angle) };
  return { path, tip, points: [start, end] };
}

/** Where a line from a state's centre (plus `shift`) in the direction `unit` crosses its border. */
function getBorderPoint(middle: Point, unit: Point, shift: Point): Point {
  const alongX =
    unit.x === 0
      ? Infinity
      : (STATE_NODE_SIZE.width / 2 - Math.sign(unit.x) * shift.x) / Math.abs(unit.x);
  const alongY =
    unit.y === 0
      ? Infinity
      : (STATE_NODE_SIZE.height / 2 - Math.sign(unit.y) * shift.y) / Math.abs(unit.y);
  const along = Math.min(alongX, alongY);
  return { x: middle.x + shift.x + unit.x * along, y: middle.y + shift.y + unit.y * along };
}

const round = (value: number) => Math.round(value * 10) / 10;
