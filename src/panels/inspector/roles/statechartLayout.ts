import type { Point } from '../../../lib/geometry';
import type { GridPosition, StatechartGrid } from '../../../protocols/roleStatecharts';
import type { RoleChart } from '../../../session/views/roleViews';
import type { Statechart, StatechartTransition } from '../../../session/views/statecharts';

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

export const STATE_NODE_SIZE = { width: 88, height: 28 } as const;

const WIDTH = 340;
const LEFT = 64;
const RIGHT = 264;
/** Leaves room for labels above the first row and below the last. */
const TOP = 40;
const ROW_HEIGHT = 62;
/** Half the distance between two arrows in opposite directions. */
const PARALLEL_OFFSET = 5;

/** Has only the states and transitions that the run's edition and settings can reach. */
export function layoutStatechart({ chart, states, used }: RoleChart): StatechartLayout {
  const nodes = placeStates(states, chart.grid);
  const pairs = new Map<string, StatechartTransition[]>();
  for (const transition of chart.transitions.filter((one) => used.has(one))) {
    const id = `${transition.from} ${transition.to}`;
    pairs.set(id, [...(pairs.get(id) ?? []), transition]);
  }
  const edges = [...pairs].map(([id, transitions]) => edgeOf(chart, nodes, id, transitions, pairs));
  const lowest = Math.max(...nodes.map(({ y }) => y));
  return { width: WIDTH, height: lowest + TOP, nodes, edges };
}

const toPoint = ([column, row]: GridPosition): Point => ({
  x: Math.round(LEFT + column * (RIGHT - LEFT)),
  y: TOP + row * ROW_HEIGHT,
});

/** States without a fixed position are placed below the others. */
function placeStates(states: readonly string[], grid: StatechartGrid): StatechartNode[] {
  const places = grid.states;
  const known = states.filter((state) => places[state]);
  const below = 1 + Math.max(-1, ...known.map((state) => places[state]?.[1] ?? 0));
  let unplacedCount = 0;
  return states.map((state) => {
    const position = places[state] ?? [unplacedCount % 2, below + Math.floor(unplacedCount++ / 2)];
    return { state, ...toPoint(position) };
  });
}

function edgeOf(
  { grid }: Statechart,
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
  const detour = grid.detours?.find((one) => one.from === from && one.to === to);
  if (detour) return { ...shared, ...getRoutedShape(a, b, detour.corners.map(toPoint)) };
  return { ...shared, ...getStraightShape(a, b, pairs.has(`${to} ${from}`) ? PARALLEL_OFFSET : 0) };
}

type EdgeShape = Pick<StatechartEdge, 'path' | 'tip' | 'points'>;

/** A small loop on the outer side of a state. */
function getLoopShape({ x, y }: Point): EdgeShape {
  const side = x < WIDTH / 2 ? -1 : 1;
  const edge = x + (side * STATE_NODE_SIZE.width) / 2;
  const out = edge + side * 20;
  const path = `M${edge} ${y - 6}C${out} ${y - 14} ${out} ${y + 14} ${edge} ${y + 6}`;
  const tip = { x: edge, y: y + 6, angle: side < 0 ? -28 : 208 };
  return { path, tip, points: [{ x: out, y }, tip] };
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

/** A line with rounded corners that ends at the top border of the target state. */
function getRoutedShape(a: Point, b: Point, corners: readonly Point[]): EdgeShape {
  const start = { x: a.x + STATE_NODE_SIZE.width / 2, y: a.y };
  const end = { x: corners.at(-1)?.x ?? b.x, y: b.y - STATE_NODE_SIZE.height / 2 };
  const line = [start, ...corners, end];
  const turns = corners.map((corner, i) => {
    const [before, after] = [line[i] as Point, line[i + 2] as Point];
    const [into, out] = [towards(corner, before), towards(corner, after)];
    return `L${into.x} ${into.y}Q${corner.x} ${corner.y} ${out.x} ${out.y}`;
  });
  const path = `M${start.x} ${start.y}${turns.join('')}L${end.x} ${end.y}`;
  return { path, tip: { ...end, angle: 90 }, points: line };
}

const CORNER_RADIUS = 9;

function towards(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const share = Math.min(CORNER_RADIUS, length / 2) / length;
  return { x: round(from.x + (to.x - from.x) * share), y: round(from.y + (to.y - from.y) * share) };
}

const round = (value: number) => Math.round(value * 10) / 10;
