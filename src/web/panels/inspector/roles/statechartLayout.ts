import { groups } from 'd3-array';
import type { RoleChart } from '#engine/session/views/roleViews';
import type { StatechartTransition } from '#engine/session/views/statecharts';
import { type Box, boxesOverlap, clamp, getBoxAround, type Point, type Size } from '#lib/geometry';
import { getChartPlan } from '#protocols/registry/chartPlans';
import type {
  ChartDirection,
  ChartPlaces,
  ChartPlan,
  Route,
  Side,
} from '#protocols/shared/chartPlan';
import { getLoopPoints, trimToPills } from './edgeGeometry.ts';
import { type EdgeLabel, placeEdgeLabels } from './edgeLabels.ts';
import { getCentre, getMarksBox, PILL_HEIGHT, type PlacedState } from './machineLayout.ts';

interface ChartState extends PlacedState {
  readonly discSide: Side;
  readonly discShift: number;
  /**
   * The points of a loop on this state, for a self-transition that has no permanent edge. The loop
   * is drawn only when such a transition has just been taken.
   */
  readonly spareLoop: readonly Point[];
}

interface ChartEdge {
  /** The edge's source and target, such as "idle > preparing" or "frame > decided". */
  readonly id: string;
  readonly transitions: readonly StatechartTransition[];
  readonly points: readonly Point[];
  readonly labels: readonly EdgeLabel[];
}

/**
 * The geometry of a statechart's states and edges, which does not change during a run. All lengths
 * are in em.
 */
export interface StatechartLayout extends Size {
  readonly origin: Point;
  readonly states: readonly ChartState[];
  readonly edges: readonly ChartEdge[];
  readonly frame: Box | undefined;
  /** The arrow into the initial state. */
  readonly entry: readonly Point[];
}

export const DISC_CAPACITY = 3;
const PILL = { width: 6.8, height: PILL_HEIGHT };
const ENTRY_LENGTH = 1.6;
const MARGIN = 0.3;
const FRAME = 'frame';

export function getDiscRoom(state: ChartState, count: number): Box {
  const room = getMarksBox(state, state.discSide, count);
  return count < DISC_CAPACITY ? room : { ...room, x: room.x + state.discShift };
}

const LAYOUTS: Readonly<Record<ChartDirection, WeakMap<RoleChart, StatechartLayout>>> = {
  across: new WeakMap(),
  down: new WeakMap(),
};

/**
 * Lays out the states and transitions that a run can reach, at the positions that the protocol's
 * chart plan specifies. The result is cached.
 */
export function layoutStatechart(machine: RoleChart, direction: ChartDirection): StatechartLayout {
  const layout = LAYOUTS[direction].get(machine) ?? buildLayout(machine, direction);
  LAYOUTS[direction].set(machine, layout);
  return layout;
}

const MAX_ZOOM = 1.3;
const MAX_STRETCH = 1.8;

/**
 * Lays out a statechart to fill the area `room`. It first enlarges the text, as far as the width
 * allows, and then lengthens the arrows vertically.
 */
export function fitStatechart(
  machine: RoleChart,
  direction: ChartDirection,
  room: Size,
): { readonly chart: StatechartLayout; readonly zoom: number } {
  const natural = layoutStatechart(machine, direction);
  const heightRatio = room.height / natural.height;
  if (heightRatio <= 1) return { chart: natural, zoom: 1 };
  const zoom = Math.min(room.width / natural.width, heightRatio, MAX_ZOOM);
  const stretch = clamp(heightRatio / zoom, 1, MAX_STRETCH);
  return { chart: buildLayout(machine, direction, stretch), zoom };
}

/**
 * Computes a statechart's geometry from the protocol's chart plan.
 * @param factor the factor by which to stretch the plan's vertical distances
 */
function buildLayout(machine: RoleChart, wanted: ChartDirection, factor = 1): StatechartLayout {
  const { protocol, role, initial } = machine.chart;
  const plan = getChartPlan(protocol, role);
  const places = plan[wanted] ?? plan.down;
  const stretch = createStretch(places, factor);
  const runsDown = places === plan.down;
  const states = machine.states.map((name) => placeState(name, places, runsDown, stretch));
  const getState = (name: string): ChartState =>
    states.find((one) => one.name === name) as ChartState;
  const frameBox = places.frame ? getBounds(parsePoints(places.frame, stretch)) : undefined;
  const framed = states
    .filter((state) => frameBox && boxesOverlap(state, frameBox))
    .map(({ name }) => name);

  function placeEdge([id, transitions]: [string, StatechartTransition[]]): ChartEdge {
    const { from, to } = transitions[0] as StatechartTransition;
    const source = leavesFrame(id) ? null : getState(from);
    const target = getState(to);
    if (source === target) {
      const side = runsDown ? 'right' : 'above';
      const points = getLoopPoints(target, side);
      const { x, y, width, height } = getBounds(points);
      const route: Route = {
        label: side,
        labelAt: runsDown ? [x + width, y + height / 2] : [x + width / 2, y],
      };
      return { id, transitions, points, labels: placeEdgeLabels(transitions, points, route, plan) };
    }
    const route = stretchLabel(places.routes?.[id] ?? {}, stretch);
    const corners = route.points
      ? parsePoints(route.points, stretch)
      : [getState(from), target].map(getCentre);
    const points = trimToPills(corners, source, target);
    return { id, transitions, points, labels: placeEdgeLabels(transitions, points, route, plan) };
  }

  const edges = groupByEdge([...machine.used], framed, places, plan).map(placeEdge);
  const frame = edges.some(({ id }) => leavesFrame(id)) ? frameBox : undefined;
  const entry = getEntry(getState(initial), runsDown);
  const { x, y, ...size } = getBounds(
    [
      ...states.flatMap((state) => [state, getDiscRoom(state, DISC_CAPACITY), ...state.spareLoop]),
      ...edges.flatMap(({ points, labels }) => [...points, ...labels]),
      ...entry,
      ...(frame ? [frame] : []),
    ],
    MARGIN,
  );
  return { origin: { x, y }, ...size, states, edges, frame, entry };
}

const leavesFrame = (edgeId: string): boolean => edgeId.startsWith(`${FRAME} >`);

/**
 * Groups the transitions by the edge that draws them. Every change of state gets an edge, and so do
 * the self-transitions that the protocol's chart plan lists.
 */
function groupByEdge(
  all: readonly StatechartTransition[],
  framed: readonly string[],
  { routes }: ChartPlaces,
  { loops }: ChartPlan,
): [id: string, transitions: StatechartTransition[]][] {
  function isShared({ from, to, event, guard }: StatechartTransition): boolean {
    if (!routes?.[`${FRAME} > ${to}`]) return false;
    const alike = all.filter((one) => one.to === to && one.event === event && one.guard === guard);
    return framed.includes(from) && framed.every((name) => alike.some((one) => one.from === name));
  }
  const isNamedLoop = ({ from, actions }: StatechartTransition): boolean =>
    actions.some((action) => loops?.[from]?.includes(action));
  const drawn = all.filter((one) => one.from !== one.to || isShared(one) || isNamedLoop(one));
  return groups(drawn, (one) => `${isShared(one) ? FRAME : one.from} > ${one.to}`);
}

function placeState(
  name: string,
  places: ChartPlaces,
  runsDown: boolean,
  stretch: Stretch,
): ChartState {
  const place = places.states[name];
  if (!place) throw new Error(`The state "${name}" has no place in its chart`);
  const [x, y] = place.at;
  const pill = getBoxAround({ x, y: stretch(y) }, PILL);
  const discSide = place.discs ?? (runsDown ? 'left' : 'below');
  const isRightTaken = discSide === 'right' || (runsDown && discSide === 'below');
  const upperCorner = isRightTaken ? 'left corner' : 'right corner';
  const spareLoop = getLoopPoints(pill, discSide === 'above' ? 'lower corner' : upperCorner);
  return { name, shape: 'pill', ...pill, discSide, discShift: place.discShift ?? 0, spareLoop };
}

function getEntry(initial: Box, runsDown: boolean): readonly Point[] {
  const centre = getCentre(initial);
  const offset = runsDown ? { y: initial.y - ENTRY_LENGTH } : { x: initial.x - ENTRY_LENGTH };
  return trimToPills([{ ...centre, ...offset }, centre], null, initial);
}

type Stretch = (y: number) => number;

/**
 * Returns a function that stretches a chart's y coordinates by `factor`. A state's box keeps its
 * height, so any point level with a state moves by the same amount as that state.
 */
function createStretch({ states }: ChartPlaces, factor: number): Stretch {
  const rows = Object.values(states).map(({ at }) => at[1]);
  return function stretch(y) {
    const row = rows.find((one) => Math.abs(one - y) <= PILL_HEIGHT / 2) ?? y;
    return y + row * (factor - 1);
  };
}

function stretchLabel(route: Route, stretch: Stretch): Route {
  if (!route.labelAt) return route;
  const [x, y] = route.labelAt;
  return { ...route, labelAt: [x, stretch(y)] };
}

function parsePoints(points: string, stretch: Stretch): readonly Point[] {
  return points.split(' ').map((pair) => {
    const [x, y] = pair.split(',');
    return { x: Number(x), y: stretch(Number(y)) };
  });
}

function getBounds(parts: readonly (Point & Partial<Size>)[], margin = 0): Box {
  const left = Math.min(...parts.map(({ x }) => x)) - margin;
  const top = Math.min(...parts.map(({ y }) => y)) - margin;
  const right = Math.max(...parts.map(({ x, width = 0 }) => x + width)) + margin;
  const bottom = Math.max(...parts.map(({ y, height = 0 }) => y + height)) + margin;
  return { x: left, y: top, width: right - left, height: bottom - top };
}
