import { sum } from 'd3-array';
import type { StripRole } from '#engine/session/views/stripRoles';
import { getTextWidth } from '../../diagrams/textWidth.ts';
import type { MachineLayout } from '../inspector/roles/machineLayout.ts';
import { formatRole } from '../inspector/roles/statechartLabels.ts';
import { layoutLine } from './layoutLine.ts';
import { getMinRowWidth, layoutRow, type OccupiedRole, type RowOptions } from './layoutRow.ts';
import { getRowStates } from './rowStates.ts';

/**
 * How the roles' state machines are arranged:
 * - `row`: the whole machines, side by side.
 * - `wrapped`: the whole machines in two rows, on a slide.
 * - `list`: one line per role, with the states that servers are in and the reason for the last
 *   transition.
 * - `stacked`: like `list`, but with the states under the reason.
 * - `line`: the states that servers are in, for all roles on one line.
 * - `split-line`: like `line`, but with the roles' names above their states.
 */
type Arrangement = 'row' | 'wrapped' | 'list' | 'stacked' | 'line' | 'split-line';

/**
 * The layout of the row of state machines. All lengths are in em. The arrangement depends only on
 * the width and the protocol, so the height does not change during a run.
 */
interface StripLayout {
  readonly arrangement: Arrangement;
  readonly gap: number;
  readonly machines: readonly MachineLayout[];
  /**
   * For each role, whether the reason for its last transition goes under its name, because it does
   * not fit beside the name.
   */
  readonly hasWordsBelow?: readonly boolean[];
  /** Whether the title has space for the words "State machines" as well as for the slot. */
  readonly hasLongTitle: boolean;
}

interface StripColumn extends OccupiedRole {
  /**
   * All the roles that may be shown in this column during a run. The column must be wide enough for
   * each of them.
   */
  readonly candidates: readonly StripRole[];
}

interface StripOptions extends RowOptions {
  readonly isBrief: boolean;
}

const GAP = { line: 1, tight: 1.5, roomy: 3.6 };
/** The fraction of the row's spare width that is added to each gap between two state machines. */
const GAP_SHARE = 0.2;
const TITLE_WIDTH = { short: 9.6, withMenu: 11, long: 17.5 };
const NAME_GAP = 0.6;
/**
 * The width, in em, of the text that precedes a transition's reason. That text is like "S2 promises
 * 1.S3: " if the transition has a verb, and like "S2: " if it does not.
 */
const ACTION_WIDTH = { withVerb: 8.5, withoutVerb: 2 };
/**
 * The factor that corrects the estimated width of a transition's reason. Reasons are set in a
 * regular font weight, which is narrower than the estimate.
 */
const REGULAR_TYPE = 0.97;
const MIN_WIDTH = { wrapped: 40, list: 50, line: 68, lineWithLongTitle: 88 };
const LISTED_STATES_WIDTH = { all: 22, single: 8.3 };

const getNameWidth = ({ machine }: StripRole): number =>
  getTextWidth(formatRole(machine.chart.role)) + NAME_GAP;

function getWordsWidth({ summary }: StripRole, isSingle: boolean): number {
  const reasons = Object.values({ ...summary.reasons, ...summary.routineReasons });
  const action = summary.verbs ? ACTION_WIDTH.withVerb : ACTION_WIDTH.withoutVerb;
  return (
    REGULAR_TYPE * Math.max(...reasons.map((one) => getTextWidth(one))) + (isSingle ? 0 : action)
  );
}

/**
 * Chooses how to arrange the roles' state machines in a row of this width, and lays out each
 * machine.
 */
export function layoutStrip(
  columns: readonly StripColumn[],
  width: number,
  options: StripOptions,
): StripLayout {
  const { isSingle, isBrief } = options;
  if (isBrief) return layoutBrief(columns, width, options);
  const whole = layoutWhole(columns, width, options);
  if (whole) return whole;

  const isList = isSingle || width >= MIN_WIDTH.list;
  const listedWidth = isSingle ? LISTED_STATES_WIDTH.single : LISTED_STATES_WIDTH.all;
  const room = isList ? listedWidth : width;
  const machines = columns.flatMap((column) => layoutLine([column], room, options));
  return {
    arrangement: isList ? 'list' : 'stacked',
    gap: 0,
    machines: machines.map((machine) => ({ ...machine, width: room })),
    hasLongTitle: true,
  };
}

function layoutBrief(
  columns: readonly StripColumn[],
  width: number,
  options: RowOptions,
): StripLayout {
  const isOneLine = width >= MIN_WIDTH.line;
  const hasLongTitle = width >= MIN_WIDTH.lineWithLongTitle;
  const title = hasLongTitle ? TITLE_WIDTH.long : TITLE_WIDTH.short;
  const names = isOneLine ? sum(columns, ({ view }) => getNameWidth(view)) : 0;
  const room = width - title - names - columns.length * GAP.line;
  return {
    arrangement: isOneLine ? 'line' : 'split-line',
    gap: GAP.line,
    machines: layoutLine(columns, room, options),
    hasLongTitle,
  };
}

interface ColumnNeeds {
  readonly column: StripColumn;
  readonly min: number;
  /** The minimum column width at which the reason for a transition fits beside the role's name. */
  readonly head: number;
}

/**
 * Returns the widths that one role's column needs in the row of state machines.
 * @param hasTitle whether the row's title is at the end of this column's first line
 */
function measureColumn(column: StripColumn, hasTitle: boolean, isSingle: boolean): ColumnNeeds {
  const shortTitle = isSingle ? TITLE_WIDTH.short : TITLE_WIDTH.withMenu;
  const needs = column.candidates.map((view) => {
    const name = getNameWidth(view);
    const words = getWordsWidth(view, isSingle);
    const head = name + words + (hasTitle ? TITLE_WIDTH.long : 0);
    const hasRoomBelowName = getRowStates(view).others.length === 0;
    const min = Math.max(
      getMinRowWidth(view, isSingle),
      hasRoomBelowName ? words : head,
      hasTitle ? name + shortTitle : 0,
    );
    return { min, head };
  });
  return {
    column,
    min: Math.max(...needs.map(({ min }) => min)),
    head: Math.max(...needs.map(({ head }) => head)),
  };
}

/**
 * Lays out every role's whole state machine side by side, or in two rows on a slide. Returns null
 * if they do not fit.
 */
function layoutWhole(
  columns: readonly StripColumn[],
  width: number,
  options: RowOptions,
): StripLayout | null {
  const { isSingle } = options;
  const last = columns.at(-1);
  const tight = columns.map((column) => measureColumn(column, column === last, isSingle));
  const gapCount = columns.length - 1;
  const room = width - gapCount * GAP.tight;
  // Spare width first goes to the reasons. The last role is excluded, because its reason shares a
  // line with the title and would need too much.
  const generous = tight.map((one) =>
    one.column === last ? one : { ...one, min: Math.max(one.min, one.head) },
  );
  const needs = sum(generous, ({ min }) => min) <= room ? generous : tight;
  const minWidth = sum(needs, ({ min }) => min);
  const spare = room - minWidth;
  const isOneRow = spare >= 0;
  const canWrap = isSingle && width >= MIN_WIDTH.wrapped;
  if (!isOneRow && !canWrap) return null;

  const gap = Math.min(GAP.roomy, GAP.tight + GAP_SHARE * Math.max(0, spare));
  const stretch = Math.max(1, (width - gapCount * gap) / minWidth);
  return {
    arrangement: isOneRow ? 'row' : 'wrapped',
    gap,
    machines: needs.map(({ column, min }) => layoutRow(column, min * stretch, options)),
    hasWordsBelow: needs.map(({ min, head }) => min * stretch < head),
    hasLongTitle: needs.some(
      ({ column, min }) =>
        column === last && min * stretch >= getNameWidth(column.view) + TITLE_WIDTH.long,
    ),
  };
}
