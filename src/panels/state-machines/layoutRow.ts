import type { Box, Point } from '../../lib/geometry';
import type { RoleDisc } from '../../session/views/roleDiscs';
import type { StripRole } from '../../session/views/stripRoles';
import type { Address } from '../../sim/address';
import { getTextWidth } from '../../ui/diagrams/textWidth';
import { compareMarks, type DiscMark, getDiscMarks } from '../inspector/roles/discMarks';
import { formatState } from '../inspector/roles/statechartLabels';

export interface RowState extends Box {
  readonly name: string;
  readonly isDetour: boolean;
}

/** All lengths are in em, so that the build can draw Home's strip without measuring anything. */
export interface RowLayout {
  readonly width: number;
  /** From left to right. */
  readonly states: readonly RowState[];
  /** Each with its centre. */
  readonly marks: readonly (DiscMark & Point)[];
}

export interface RowOptions {
  /** How many discs the machine can have at once. */
  readonly discCount: number;
  /** The detour is drawn only while it is in use. */
  readonly hidesDetour: boolean;
}

export const ROW_HEIGHT = 3.35;
const STATE = { y: 0.3, height: 1.5 };
const STATE_PADDING = 1.05;
const ARROW_LENGTH = 1.4;
const DETOUR = { y: 1.73, height: 1.5 };
const DETOUR_TEXT_SCALE = 0.9;
/** Between a detour and the states beside it. */
const DETOUR_GAP = 0.4;
const DISC_Y = 2.48;
const DISC_PITCH = 1.6;
const USUAL_CAPACITY = 3;
/** Up to this many discs may overhang their state, since its neighbours then have few. */
const MAX_CAPACITY = 5;
/** Three discs, and beside them the arrows of a detour. */
const JUNCTION_WIDTH = 6.4;

const getLabelWidth = (state: string): number => getTextWidth(formatState(state)) + STATE_PADDING;

/**
 * The usual path runs from left to right, with the discs below it. The states off that path share one
 * place, after the first state that leads to them: no run has two of them occupied at once.
 */
export function layoutRow(
  role: StripRole,
  discs: readonly RoleDisc[],
  subject: Address,
  { discCount, hidesDetour }: RowOptions,
): RowLayout {
  const { machine, summary, main } = role;
  const usual = machine.states.slice(0, summary.usualStateCount);
  const others = machine.states.slice(usual.length);
  const isInUse = (name: string): boolean =>
    name === main?.from || discs.some(({ state }) => state === name);
  const detour = others.find(isInUse) ?? (hidesDetour ? undefined : others[0]);
  const fork = usual.find((name) =>
    [...machine.used].some(({ from, to }) => from === name && to === detour),
  );
  const states: RowState[] = [];
  const marks: (DiscMark & Point)[] = [];
  let x = 0;

  function addMarks(added: readonly DiscMark[], middle: number): void {
    for (const mark of added)
      marks.push({ ...mark, x: middle + mark.offset * DISC_PITCH, y: DISC_Y });
  }

  function addUsualState(name: string, isJunction: boolean): void {
    const mayOverhang = !isJunction && discCount <= MAX_CAPACITY;
    const capacity = mayOverhang ? discCount : USUAL_CAPACITY;
    const discsWidth = Math.max(Math.min(capacity, USUAL_CAPACITY), capacity - 1) * DISC_PITCH;
    const width = Math.max(getLabelWidth(name), isJunction ? JUNCTION_WIDTH : discsWidth);
    states.push({ name, isDetour: false, x, width, ...STATE });
    addMarks(getDiscMarks(discs, name, subject, capacity), x + width / 2);
    x += width;
  }

  /** A detour has no room below it, so it grows to hold its discs. */
  function addDetour(name: string, isLast: boolean): void {
    const capacity = Math.min(discCount, isLast ? USUAL_CAPACITY : 2);
    const added = getDiscMarks(discs, name, subject, capacity);
    const labelWidth = Math.max(...others.map(getLabelWidth)) * DETOUR_TEXT_SCALE;
    const discsWidth = added.length * DISC_PITCH;
    x += isLast ? ARROW_LENGTH : DETOUR_GAP;
    states.push({ name, isDetour: true, x, width: labelWidth + discsWidth, ...DETOUR });
    addMarks(added, x + labelWidth + discsWidth / 2);
    x += labelWidth + capacity * DISC_PITCH + DETOUR_GAP;
  }

  for (const name of usual) {
    const followsDetour = states.at(-1)?.isDetour === true;
    const isLast = name === usual.at(-1);
    addUsualState(name, name === fork || followsDetour);
    if (detour && name === fork) addDetour(detour, isLast);
    else if (!isLast) x += ARROW_LENGTH;
  }
  return { width: x, states, marks: marks.sort(compareMarks) };
}
