import type { LogDensity, LogGridModel, LogRow } from './model';

/** Lengths are in em. */
export interface LogLayout {
  /** The font size, as a multiple of the smallest allowed. */
  readonly scale: number;
  readonly visibleColumns: number;
  readonly nameWidth: number;
  /** Of the fields beside the cells, with the gap before each. */
  readonly fieldsWidth: number;
  readonly cellHeight: number;
  /** The room for a cell's status. */
  readonly statusWidth: number;
  /** Above each server's row, in addition to the gap. */
  readonly rowMargin: number;
  readonly fieldsHeight: number;
  readonly footerHeight: number;
  /** The footer has room for the notes or the boundary's label, but not for both. */
  readonly hasShortFooter: boolean;
  /** A narrow box has the fields below each row's cells instead of beside them. */
  readonly hasFieldsBelow: boolean;
  /** A low box has each cell's value and status on one line. */
  readonly isSingleLine: boolean;
  /** Without room for their text, bands are lines between the rows. */
  readonly hasSlimBands: boolean;
  /** An accepted value's ballot is beside it, unless that would make the columns too wide. */
  readonly ballotPlace: 'value' | 'status' | 'tooltip';
  readonly overflows: boolean;
}

interface LayoutOptions {
  /** The box, in em of the smallest allowed font. */
  readonly width: number;
  readonly height: number;
  readonly density: LogDensity;
  /** Shows no more columns than this, and enlarges them instead. */
  readonly maxColumns?: number | undefined;
}

type Arrangement = Pick<LogLayout, 'hasFieldsBelow' | 'isSingleLine' | 'hasSlimBands'>;

/** In order of preference. */
const ARRANGEMENTS: readonly Omit<Arrangement, 'hasSlimBands'>[] = [
  { hasFieldsBelow: false, isSingleLine: false },
  { hasFieldsBelow: true, isSingleLine: false },
  { hasFieldsBelow: false, isSingleLine: true },
  { hasFieldsBelow: true, isSingleLine: true },
];

const MAX_SCALE: Readonly<Record<LogDensity, number>> = { presentation: 1.65, compact: 1.7 };
const TWO_LINE_HEIGHT: Readonly<Record<LogDensity, number>> = { presentation: 2.6, compact: 2.75 };
/** Text grows only once each cell has this much more height than its content. */
const CELL_PADDING: Readonly<Record<LogDensity, number>> = { presentation: 0.55, compact: 0.25 };
/** A slide gives up a cell's padding before it gives up a column. */
const MIN_SQUEEZE = 0.95;
/** Two-line cells at the smallest size give way to single lines that are this much larger. */
const SINGLE_LINE_GAIN = 1.1;
/** What a list of roles adds to a row when it wraps. */
const WRAPPED_NAME_HEIGHT = 0.8;
const MAX_ROW_MARGIN = 0.4;
const MIN_USEFUL_COLUMNS = 4;
const COMPACT_COLUMNS = 5;
export const CHARACTER_WIDTH = 0.53;
/** Values are bold. */
const VALUE_CHARACTER_WIDTH = 0.57;
const BALLOT_WIDTH = 2.8;
const STATUS_WIDTH = 5.4;
/** The width of "accepted 1.S1". */
const STATUS_WITH_BALLOT = 7.1;
const LINE_HEIGHT = 1.4;
/** With the gap below; `--log-band-height` in logGrid.css. */
const BAND_HEIGHT = 1.55;
/** Between rows and columns; `--log-gap` in logGrid.css. */
export const GAP = 0.25;
const NOTE_WIDTH = 36;
const NARROW_BOX = 21;
const PHONE_BOX = 30;
const WIDE_BOX = 60;

export const hasFields = ({ values }: LogRow): boolean =>
  values.some((value) => value !== null && !value.band);

export const countBands = ({ values }: Pick<LogRow, 'values'>): number =>
  values.filter((value) => value?.band).length;

/** Picks the arrangement and the largest font with which the grid fits its box. */
export function layoutLogGrid(model: LogGridModel, options: LayoutOptions): LogLayout {
  const full = ARRANGEMENTS.map((one) => ({ ...one, hasSlimBands: false }));
  const slim = (one: Arrangement) => ({ ...one, hasSlimBands: true });
  // A slide has bands only if it is about them, so there they are the last thing to shrink.
  const arrangements = !model.rows.some(countBands)
    ? full
    : options.density === 'presentation'
      ? [...full, ...full.map(slim)]
      : full.flatMap((one) => [one, slim(one)]);
  const layouts = arrangements.map((arrangement) => arrange(model, options, arrangement));
  const wanted = Math.min(options.maxColumns ?? MIN_USEFUL_COLUMNS, MIN_USEFUL_COLUMNS);
  // If nothing fits, lower rows at least leave less to scroll to.
  const rank = ({ visibleColumns, overflows, isSingleLine, hasSlimBands }: LogLayout) =>
    Math.min(visibleColumns, wanted) +
    (!overflows && visibleColumns >= Math.min(2, wanted) ? 2 * wanted : 0) +
    (overflows && isSingleLine ? 0.5 : 0) +
    (overflows && hasSlimBands ? wanted : 0);
  const isLarger = (layout: LogLayout, best: LogLayout) =>
    options.density === 'presentation' &&
    best.scale === 1 &&
    layout.scale >= SINGLE_LINE_GAIN &&
    layout.hasFieldsBelow === best.hasFieldsBelow &&
    layout.hasSlimBands === best.hasSlimBands;
  return layouts.reduce((best, layout) =>
    rank(layout) > rank(best) || (rank(layout) === rank(best) && isLarger(layout, best))
      ? layout
      : best,
  );
}

function arrange(
  {
    rows,
    fields: allFields,
    chosenHeading,
    membersHeading,
    valueLength,
    footerLines,
  }: LogGridModel,
  { width, height, density, maxColumns }: LayoutOptions,
  { hasFieldsBelow, isSingleLine, hasSlimBands }: Arrangement,
): LogLayout {
  const fields = allFields.filter(({ kind }) => kind !== 'band');
  const bandsHeight = hasSlimBands ? 0 : sum(rows.map(countBands)) * BAND_HEIGHT;
  const longestName = Math.max(0, ...rows.map(({ name }) => name.length));
  // On a phone a list of roles wraps instead, which leaves room for another slot.
  const longDetails =
    density === 'presentation' ? rows.filter(({ detail }) => detail.includes(',')).length : 0;
  const hasLongDetail = longDetails > 0 && width > PHONE_BOX;
  const minNameWidth =
    (isSingleLine ? 6.6 : 4.9) +
    (hasLongDetail ? 2.8 : 0) +
    (hasSlimBands && isSingleLine ? BALLOT_WIDTH : 0);
  // A wide box keeps a server's roles on one line, so that its row is no higher than the others.
  const details = width > WIDE_BOX && !isSingleLine ? rows.map(({ detail }) => detail.length) : [];
  const longestLine = Math.max(longestName, ...details.map((length) => length - 2));
  const nameWidth = clamp(longestLine * CHARACTER_WIDTH + 1, minNameWidth, 13);
  const fullWidth = valueLength * VALUE_CHARACTER_WIDTH + 0.8;
  const hasBallotBelow = density === 'compact' && !isSingleLine && fullWidth > STATUS_WITH_BALLOT;
  const valueWidth = hasBallotBelow
    ? clamp(fullWidth - BALLOT_WIDTH, STATUS_WITH_BALLOT, 9)
    : clamp(fullWidth, 3, 9);
  const fieldsWidth = hasFieldsBelow ? 0 : sum(fields.map((field) => field.width + GAP));
  const fixedWidth = nameWidth + fieldsWidth;
  const lineWidth = valueWidth + STATUS_WIDTH;
  const hidesBallot =
    isSingleLine &&
    density === 'compact' &&
    width - fixedWidth < MIN_USEFUL_COLUMNS * (lineWidth + GAP);
  const cellWidth =
    GAP + (isSingleLine ? lineWidth - (hidesBallot ? BALLOT_WIDTH : 0) : Math.max(valueWidth, 5.8));

  // Below the cells, each field is preceded by its heading. A slide must not underestimate this.
  const numberWidth = density === 'presentation' ? 3.6 : 2.8;
  const inlineWidth = sum(
    fields.map(
      ({ kind, shortHeading, width }) =>
        shortHeading.length / 2 + (kind === 'number' ? numberWidth : width * 0.85),
    ),
  );
  const getFieldsHeight = (scale: number) =>
    hasFieldsBelow ? Math.ceil(inlineWidth / Math.max(1, width / scale - nameWidth)) * 1.6 : 0;
  const rowsWithFields = rows.filter(hasFields).length;
  // In a narrow box a note takes two lines, and on a slide the clients' calls may do so too.
  const wrapWidths = density === 'presentation' ? [NOTE_WIDTH, NARROW_BOX] : [NOTE_WIDTH];
  const countWraps = (scale: number) => wrapWidths.filter((limit) => width / scale < limit).length;
  const getFooterHeight = (scale: number) =>
    (footerLines + (footerLines > 1 ? countWraps(scale) : 0)) * LINE_HEIGHT;
  const minCellHeight = isSingleLine ? 1.55 : TWO_LINE_HEIGHT[density];
  const headHeight =
    (chosenHeading ? 2 : 1) * LINE_HEIGHT + 2 * GAP + (membersHeading ? LINE_HEIGHT + GAP : 0);
  const getSpareHeight = (scale: number) =>
    height / scale -
    headHeight -
    bandsHeight -
    (hasLongDetail ? 0 : longDetails * WRAPPED_NAME_HEIGHT) -
    rows.length * (minCellHeight + GAP) -
    rowsWithFields * getFieldsHeight(scale) -
    getFooterHeight(scale);

  const wantedWidth = fixedWidth + (maxColumns ?? COMPACT_COLUMNS) * cellWidth;
  let scale = clamp(width / wantedWidth, 1, MAX_SCALE[density]);
  while (scale > 1 && getSpareHeight(scale) < rows.length * CELL_PADDING[density])
    scale = Math.max(1, scale - 0.05);

  const narrowest = density === 'presentation' ? cellWidth * MIN_SQUEEZE : cellWidth;
  const fitting = Math.floor((width / scale - fixedWidth) / narrowest + 0.001);
  const spareHeight = getSpareHeight(scale);
  // A panel would rather scroll to a second note than keep room for it.
  const footerSlack = density === 'compact' && footerLines > 1 ? LINE_HEIGHT : 0;
  const maxGrowth = Number.isFinite(height) ? 1.6 : 0.2;
  const growth = Math.max(0, spareHeight / Math.max(1, rows.length));
  const rowMargin =
    density === 'presentation' && Number.isFinite(height)
      ? Math.min(growth / 3, MAX_ROW_MARGIN)
      : 0;
  const visibleColumns = clamp(fitting, 1, maxColumns ?? fitting);
  return {
    scale,
    visibleColumns,
    statusWidth:
      (width / scale - fixedWidth) / visibleColumns - GAP - (isSingleLine ? valueWidth : 0),
    nameWidth,
    fieldsWidth,
    cellHeight: minCellHeight + Math.min(growth - rowMargin, maxGrowth),
    rowMargin,
    fieldsHeight: getFieldsHeight(scale),
    // Room that is only kept for later notes is no reason to scroll.
    footerHeight: Math.max(0, getFooterHeight(scale) + Math.min(spareHeight, 0)),
    hasShortFooter: footerSlack > 0 && spareHeight < 0,
    hasFieldsBelow,
    isSingleLine,
    hasSlimBands,
    ballotPlace: hidesBallot ? 'tooltip' : hasBallotBelow ? 'status' : 'value',
    overflows: spareHeight < -footerSlack,
  };
}

/** The first visible column: the last ones are shown, unless that would hide `focus`. */
export function getDefaultStart(total: number, visible: number, focus: number | null): number {
  const last = Math.max(0, total - visible);
  // The column before the focus gives it context.
  return focus === null || focus >= last ? last : Math.max(0, focus - (visible > 2 ? 1 : 0));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** `min` wins if the bounds cross. */
export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));
