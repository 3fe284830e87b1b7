import { getTextWidth } from '../../diagrams/textWidth';
import type { Box, Point } from '../../lib/geometry';
import type { RoleDisc } from '../../session/views/roleDiscs';
import type { StripRole } from '../../session/views/stripRoles';
import type { Address } from '../../sim/address';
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
const STATE = { y: 0.25, height: 3 };
const STATE_PADDING = 0.9;
const ARROW_LENGTH = 1.3;
const DETOUR = { y: 1.45, height: 1.8 };
const DETOUR_TEXT_SCALE = 0.9;
/** Between a detour and the states beside it. */
const DETOUR_GAP = 1;
/** A state has its name on the upper line, and its discs on the lower one. */
export const LINES = { upper: 0.95, lower: 2.35 };
const DISC_PITCH = { usual: 1.65, close: 1.4 };
const DISC_PADDING = 0.4;
const USUAL_CAPACITY = 3;
const MAX_CAPACITY = 5;

const getLabelWidth = (state: string): number => getTextWidth(formatState(state)) + STATE_PADDING;

/**
 * The usual path runs from left to right, with the discs inside its states. The states off that path share one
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

  const hasRoomForAll = discCount <= MAX_CAPACITY;
  const capacity = hasRoomForAll ? discCount : USUAL_CAPACITY;
  const pitch = capacity > USUAL_CAPACITY ? DISC_PITCH.close : DISC_PITCH.usual;

  /** Each server has the same place in every state, so its disc stays still while the others come and go. */
  function getOffset({ servers: [server = 1], offset }: DiscMark): number {
    return hasRoomForAll && discCount > 1 ? server - (discCount + 1) / 2 : offset;
  }

  function addUsualState(name: string): void {
    const width = Math.max(getLabelWidth(name), capacity * pitch + DISC_PADDING);
    states.push({ name, isDetour: false, x, width, ...STATE });
    for (const mark of getDiscMarks(discs, name, subject, capacity))
      marks.push({ ...mark, x: x + width / 2 + getOffset(mark) * pitch, y: LINES.lower });
    x += width;
  }

  /** The usual path passes above a detour, which therefore has its discs beside its name. */
  function addDetour(name: string, isLast: boolean): void {
    const places = Math.min(discCount, isLast ? USUAL_CAPACITY : 2);
    const labelWidth = Math.max(...others.map(getLabelWidth)) * DETOUR_TEXT_SCALE;
    const width = labelWidth + places * pitch;
    x += DETOUR_GAP;
    states.push({ name, isDetour: true, x, width, ...DETOUR });
    const middle = x + (labelWidth + width - DISC_PADDING) / 2;
    for (const mark of getDiscMarks(discs, name, subject, places))
      marks.push({ ...mark, x: middle + mark.offset * pitch, y: LINES.lower });
    x += width + DETOUR_GAP;
  }

  for (const name of usual) {
    const isLast = name === usual.at(-1);
    addUsualState(name);
    if (detour && name === fork) addDetour(detour, isLast);
    else if (!isLast) x += ARROW_LENGTH;
  }
  return { width: x, states, marks: marks.sort(compareMarks) };
}
