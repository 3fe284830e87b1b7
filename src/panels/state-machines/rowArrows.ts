import { cross } from 'd3-array';
import type { Point } from '../../lib/geometry';
import type { RoleView } from '../../session/views/roleViews';
import type { StatechartTransition } from '../../session/views/statecharts';
import { LINES, type RowState } from './layoutRow';

interface ArrowShape {
  readonly path: string;
  /** The arrowhead's position, and its direction in degrees. */
  readonly tip: Point & { readonly angle: number };
}

export interface RowArrow extends ArrowShape {
  readonly id: string;
  readonly isTaken: boolean;
}

/** A line ends inside its arrowhead, whose tip would otherwise be blunt. */
const TIP_LENGTH = 0.3;
/** How far the ways there and back lie above and below their line. */
const SPREAD = 0.35;
const LOOP_REACH = 1.2;
const ARC_HEIGHT = 0.22;
const ARC_SPAN = 0.7;

/** The usual path, the ways into and out of the detour, and last the transition just taken. */
export function getRowArrows(
  { machine, main }: RoleView,
  states: readonly RowState[],
): readonly RowArrow[] {
  const usual = states.filter(({ isDetour }) => !isDetour);
  const transitions = [...machine.used];
  const arrows = cross(states, states).flatMap(([a, b]): RowArrow | [] => {
    const joins = ({ from, to }: StatechartTransition): boolean => from === a.name && to === b.name;
    if (!transitions.some(joins)) return [];
    const isTaken = main !== null && joins(main);
    const arrow = { id: `${a.name} ${b.name}`, isTaken };
    const next = states[states.indexOf(a) + 1];
    if (a === b) return isTaken ? { ...arrow, ...getLoop(a, next?.isDetour ? -1 : 1) } : [];
    const areNeighbours = Math.abs(states.indexOf(a) - states.indexOf(b)) === 1;
    if (areNeighbours && a.isDetour !== b.isDetour)
      return { ...arrow, ...getStep(a, b, LINES.lower + (b.isDetour ? -SPREAD : SPREAD)) };
    const isUsualStep = !a.isDetour && usual.indexOf(b) === usual.indexOf(a) + 1;
    if (isUsualStep) return { ...arrow, ...getStep(a, b, LINES.upper) };
    return isTaken ? { ...arrow, ...getArc(a, b) } : [];
  });
  return arrows.sort((a, b) => Number(a.isTaken) - Number(b.isTaken));
}

/** @param side is -1 for the left edge, and 1 for the right one */
const getEdge = ({ x, width }: RowState, side: number): number => (side < 0 ? x : x + width);

function getStep(a: RowState, b: RowState, y: number): ArrowShape {
  const side = Math.sign(b.x - a.x);
  const x = getEdge(b, -side);
  return {
    path: `M${getEdge(a, side)} ${y}H${x - side * TIP_LENGTH}`,
    tip: { x, y, angle: side > 0 ? 0 : 180 },
  };
}

function getLoop(state: RowState, side: number): ArrowShape {
  const x = getEdge(state, side);
  const far = x + side * LOOP_REACH;
  const top = LINES.lower - 2 * SPREAD;
  const y = LINES.lower + SPREAD;
  return {
    path: `M${x} ${top}C${far} ${top} ${far} ${y} ${x + side * TIP_LENGTH} ${y}`,
    tip: { x, y, angle: side > 0 ? 180 : 0 },
  };
}

/** Passes above the states. */
function getArc(a: RowState, b: RowState): ArrowShape {
  const span = b.x < a.x ? -ARC_SPAN : ARC_SPAN;
  const start = a.x + a.width / 2 - span;
  const end = b.x + b.width / 2 + span;
  const top = Math.min(a.y, b.y) - ARC_HEIGHT;
  return {
    path: `M${start} ${a.y}Q${start} ${top} ${start + span} ${top}H${end - span}Q${end - span / 2} ${top} ${end} ${b.y}`,
    tip: { x: end, y: b.y, angle: span > 0 ? 35 : 145 },
  };
}
