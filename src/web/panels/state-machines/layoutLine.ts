import { descending, sum } from 'd3-array';
import { getDiscMarks } from '../inspector/roles/discMarks.ts';
import {
  getMarksBox,
  getMarksWidth,
  getPillWidth,
  type MachineLayout,
  type PlacedLabel,
  type PlacedMark,
  type PlacedState,
  placeMarks,
} from '../inspector/roles/machineLayout.ts';
import type { OccupiedRole, RowOptions } from './layoutRow.ts';

/**
 * The height of a one-line state machine, with badges for all servers or for a single server. All
 * lengths in this file are in em.
 */
const HEIGHT = { all: 2, single: 1.71 };
const PILL_MARGIN = 0.08;
const STATE_GAP = 0.4;
const ELLIPSIS_WIDTH = 1;

interface Detail {
  /** The maximum number of server badges on one state. More servers are merged into a count. */
  readonly capacity: number;
  readonly maxStates: number;
}

const FULL_DETAIL: Detail = { capacity: 5, maxStates: Infinity };
/**
 * The reduced levels of detail to try, in order, when the one-line state machines are too wide.
 * State names are never shortened. First the server badges become counts, and then other servers'
 * states become an ellipsis.
 */
const LESSER_DETAILS: readonly Detail[] = [
  { capacity: 2, maxStates: Infinity },
  { capacity: 1, maxStates: Infinity },
  { capacity: 1, maxStates: 2 },
  { capacity: 1, maxStates: 1 },
];

/**
 * Lays out the state machines of several roles on one line of this width. It shows only the states
 * that some server is in, each followed by its servers' badges.
 */
export function layoutLine(
  roles: readonly OccupiedRole[],
  width: number,
  options: RowOptions,
): readonly MachineLayout[] {
  const parts = roles.map((role) => ({ role, layout: layoutOccupied(role, options, FULL_DETAIL) }));
  const isTooWide = (): boolean => sum(parts, ({ layout }) => layout.width) > width;
  for (const detail of LESSER_DETAILS) {
    const widestFirst = parts.toSorted((a, b) => descending(a.layout.width, b.layout.width));
    for (const part of widestFirst)
      if (isTooWide()) part.layout = layoutOccupied(part.role, options, detail);
  }
  return parts.map(({ layout }) => layout);
}

function layoutOccupied(
  { view, discs }: OccupiedRole,
  { subject, isSingle }: RowOptions,
  { capacity, maxStates }: Detail,
): MachineLayout {
  const height = isSingle ? HEIGHT.single : HEIGHT.all;
  const level = { y: PILL_MARGIN, height: height - 2 * PILL_MARGIN };
  const occupied = view.machine.states.filter((name) => discs.some(({ state }) => state === name));
  // The state of the server being followed matters most, and then the states that are furthest
  // along.
  const kept = occupied
    .toSorted((a, b) => Number(a === view.state) - Number(b === view.state))
    .slice(-maxStates);
  const states: PlacedState[] = [];
  const marks: PlacedMark[] = [];
  const labels: PlacedLabel[] = [];
  let width = 0;
  for (const name of occupied.filter((one) => kept.includes(one))) {
    const pill = { x: width > 0 ? width + STATE_GAP : 0, width: getPillWidth(name), ...level };
    const here = getDiscMarks(discs, name, subject, capacity);
    states.push({ name, shape: 'pill', ...pill });
    marks.push(...placeMarks(here, getMarksBox(pill, 'right', here.length)));
    width = pill.x + pill.width + getMarksWidth(here.length);
  }
  if (kept.length < occupied.length) {
    labels.push({
      text: '…',
      align: 'end',
      isTaken: false,
      x: width,
      width: ELLIPSIS_WIDTH,
      ...level,
    });
    width += ELLIPSIS_WIDTH;
  }
  return { width, height, states, marks, labels, edges: [] };
}
