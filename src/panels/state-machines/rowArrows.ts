import { cross } from 'd3-array';
import type { Point } from '../../lib/geometry';
import type { RoleView } from '../../session/views/roleViews';
import type { StatechartTransition } from '../../session/views/statecharts';
import type { RowState } from './layoutRow';

interface ArrowShape {
  readonly path: string;
  /** The arrowhead's position, and its direction in degrees. */
  readonly tip: Point & { readonly angle: number };
}

export interface RowArrow extends ArrowShape {
  readonly id: string;
  readonly isTaken: boolean;
}

/** From a state's end to where a detour's arrow meets it. */
const INSET = 0.5;
const RADIUS = 0.3;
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
    if (a === b) return isTaken ? { ...arrow, ...getLoop(a) } : [];
    if (a.isDetour !== b.isDetour) {
      const areNeighbours = Math.abs(states.indexOf(a) - states.indexOf(b)) === 1;
      return areNeighbours || isTaken ? { ...arrow, ...getElbow(a, b) } : [];
    }
    const isUsualStep = usual.indexOf(b) === usual.indexOf(a) + 1;
    if (isUsualStep) return { ...arrow, ...getStep(a, b) };
    return isTaken ? { ...arrow, ...getArc(a, b) } : [];
  });
  return arrows.sort((a, b) => Number(a.isTaken) - Number(b.isTaken));
}

function getStep(a: RowState, b: RowState): ArrowShape {
  const y = a.y + a.height / 2;
  return { path: `M${a.x + a.width} ${y}H${b.x - RADIUS}`, tip: { x: b.x, y, angle: 0 } };
}

/** Joins the bottom of a usual state to the nearer end of the detour. */
function getElbow(a: RowState, b: RowState): ArrowShape {
  const detour = a.isDetour ? a : b;
  const state = a.isDetour ? b : a;
  const isBefore = state.x < detour.x;
  const top = { x: state.x + (isBefore ? state.width - INSET : INSET), y: state.y + state.height };
  const end = { x: detour.x + (isBefore ? 0 : detour.width), y: detour.y + detour.height / 2 };
  const turn = `q0 ${RADIUS} ${isBefore ? RADIUS : -RADIUS} ${RADIUS}`;
  return {
    path: `M${top.x} ${top.y}V${end.y - RADIUS}${turn}H${end.x}`,
    tip: a.isDetour ? { ...top, angle: -90 } : { ...end, angle: isBefore ? 0 : 180 },
  };
}

/** Goes round the upper right corner, clear of the reason above and the discs below. */
function getLoop({ x, y, width }: RowState): ArrowShape {
  const right = x + width;
  return {
    path: `M${right - INSET} ${y}c0.6 -0.5 2.1 0.1 0.9 0.35`,
    tip: { x: right, y: y + 0.4, angle: 175 },
  };
}

/** Passes above the states. */
function getArc(a: RowState, b: RowState): ArrowShape {
  const span = b.x < a.x ? -ARC_SPAN : ARC_SPAN;
  const start = a.x + a.width / 2 - span;
  const end = b.x + b.width / 2 + span;
  const top = a.y - ARC_HEIGHT;
  return {
    path: `M${start} ${a.y}Q${start} ${top} ${start + span} ${top}H${end - span}Q${end - span / 2} ${top} ${end} ${b.y}`,
    tip: { x: end, y: b.y, angle: span > 0 ? 35 : 145 },
  };
}
