import { max, sum } from 'd3-array';
import { clamp } from '../../../lib/geometry';
import { countLines, getTextWidth } from '../textWidth';
import type { LogDensity, LogField, LogGridModel, LogShape } from './model';

/** Lengths are in em. */
export interface LogLayout {
  /** The font size, as a multiple of the smallest allowed. */
  readonly scale: number;
  /** Around the grid, where rings and lines are drawn. */
  readonly padding: number;
  readonly gridWidth: number;
  /** From the start of the grid to the end of the box. */
  readonly footerWidth: number;
  readonly nameWidth: number;
  readonly visibleColumns: number;
  readonly cellWidth: number;
  /** The width of the two empty columns that follow the visible ones. Absent if there is room for full ones. */
  readonly emptyWidth?: number | undefined;
  /** Those that there is room for. */
  readonly fields: readonly LogField[];
  /** Of the fields beside the cells, with the gap before each. */
  readonly fieldsWidth: number;
  /** On a phone, fields that do not fit beside a row's cells are below them, on a card. */
  readonly hasFieldsBelow: boolean;
  readonly headHeight: number;
  /** With half of the gap above and below. */
  readonly rowHeight: number;
  readonly cellHeight: number;
  readonly footerHeight: number;
  /** A low row has each cell's value and status on one line. */
  readonly isSingleLine: boolean;
  readonly overflows: boolean;
}

interface LayoutOptions {
  /** The box, in em of the smallest allowed font. */
  readonly width: number;
  readonly height: number;
  readonly density: LogDensity;
  readonly maxColumns?: number | undefined;
  readonly isPhone?: boolean;
  readonly prefersSlots?: boolean | undefined;
}

/** Between columns; `--log-gap` in logGrid.css. */
export const GAP = 0.55;
/** A line of the head, the footer or a row card's fields; `--log-line` in logGrid.css. */
export const LINE = 1.4;
/** Between two fields or notes on one line. */
export const SPACE = 0.8;

interface RowShape {
  readonly minCell: number;
  readonly maxCell: number;
  readonly minGap: number;
  readonly maxGap: number;
}

const TWO_LINES: RowShape = { minCell: 2.65, maxCell: 3.9, minGap: 0.35, maxGap: 1.3 };
/** Nine such rows fit the sandbox's panel at 1280×720. */
const ONE_LINE: RowShape = { minCell: 1.3, maxCell: 2.1, minGap: 0.08, maxGap: 0.6 };
const getMinHeight = ({ minCell, minGap }: RowShape): number => minCell + minGap;
/** Text grows only once each row has this much more than its least height. */
const ROW_COMFORT = 0.6;
/** Inside a row card, above and below. */
const CARD_PADDING = 0.35;

const MAX_SCALE: Readonly<Record<LogDensity, number>> = { presentation: 1.3, compact: 1.5 };
/** A slide with many rows puts each cell on one line if its text is then this much larger. */
const MIN_ONE_LINE_GAIN = 1.12;
const PADDING: Readonly<Record<LogDensity, number>> = { presentation: 0.6, compact: 0.22 };
/** A panel's text grows only once this many slots fit. */
const PANEL_COLUMNS = 5;
/** A cell of one line is wider. */
const SINGLE_LINE_PANEL_COLUMNS = 4;
/** A panel omits fields, and a phone moves them below the cells, to show this many slots. */
const MIN_COLUMNS = 3;
/** The store, Done and Min go last: a panel would rather show fewer slots. */
const ESSENTIAL_FIELDS = 3;

/** Beside the timeline, so many empty columns can be clicked on, however narrow, until the run needs their room. */
export const EMPTY_COLUMNS = 2;
const MIN_EMPTY_WIDTH = 1.75;
const MIN_EMPTY_ROOM = EMPTY_COLUMNS * (MIN_EMPTY_WIDTH + GAP);

/** Cells that hold "✓✓ applied", and "accepted 1.S1". */
export const STATUS_WIDTH = 5.9;
const VOTE_WIDTH = 7.3;
/** A cell that holds "forgotten", or a short value with its ballot or "✓✓". */
const BRIEF_WIDTH = 4.8;
const BALLOT_WIDTH = 2.4;
const CHECKS_WIDTH = 1.5;
const VALUE_MARGIN = 0.6;
const MAX_VALUE_WIDTH = 9;
/** From the width that a cell needs to a comfortable one, and to the most that it gets. */
const CELL_COMFORT = 0.5;
const CELL_STRETCH = 1.2;
const MAX_NAME_WIDTH = 15;
/** Names are larger than other text. */
const NAME_SIZE = 1.15;
/** Covers the rounding of a width to whole pixels. */
const SLACK = 0.2;
/** Where scrollbars take room, a log that scrolls has one below its notes. */
const SCROLLBAR_HEIGHT = 0.55;
/** Most notes fit on a line of this width. */
const NOTE_WIDTH = 34;

const getValueWidth = (model: LogShape): number => Math.min(model.valueWidth, MAX_VALUE_WIDTH);

/**
 * The width that a cell needs, and the least that is accepted before a slot is left out.
 * @param besideValue less than a ballot's width leaves the ballot of a long value to the tooltip
 */
function getCellWidths(
  model: LogShape,
  isSingleLine = false,
  besideValue = BALLOT_WIDTH,
): readonly [number, number] {
  const value = getValueWidth(model);
  if (isSingleLine) return [value + STATUS_WIDTH, Math.max(value + BALLOT_WIDTH, STATUS_WIDTH)];
  const needed = Math.max(VOTE_WIDTH, value + VALUE_MARGIN);
  return [needed, clamp(value + besideValue, STATUS_WIDTH, needed)];
}

const getFieldsWidth = (fields: readonly LogField[]): number =>
  sum(fields, ({ width }) => width + GAP);

export const hasSecondHeadRow = ({ chosenHeading, fields }: LogShape): boolean =>
  chosenHeading !== null || fields.some(({ subheadings }) => subheadings);

const getHeadHeight = (model: LogShape): number =>
  LINE * (1 + (hasSecondHeadRow(model) ? 1 : 0) + (model.membersHeading ? 1 : 0));

/** The room that the log needs beside a timeline's lanes, in em. */
export interface LogMeasures {
  readonly minWidth: number;
  /** It gives way down to this for a timeline that has no room for any column. */
  readonly compactWidth?: number;
  readonly width: number;
  /** Above the first server's band, and below the last one's. */
  readonly headHeight: number;
  readonly footerHeight: number;
}

export function measureLog(model: LogShape, columnCount: number): LogMeasures {
  const [cellWidth] = getCellWidths(model);
  const minWidth = columnCount * (cellWidth + GAP) - GAP + getFieldsWidth(model.fields);
  return {
    minWidth,
    width: minWidth + columnCount * CELL_COMFORT,
    headHeight: getHeadHeight(model),
    footerHeight: model.footerLines * LINE,
  };
}

const getNarrowCellWidth = (model: LogShape): number =>
  getCellWidths(model, false, VALUE_MARGIN)[1];

const getCompactCellWidth = (model: LogShape): number =>
  Math.max(BRIEF_WIDTH, getValueWidth(model) + VALUE_MARGIN);

/**
 * For a log that scrolls: a few narrow slots with the essential fields, or more slots with all.
 * @param usedColumns how many slots have something to show
 */
export function measureScrollingLog(
  model: LogShape,
  essential: readonly LogField[],
  usedColumns: number,
): LogMeasures {
  const getWidth = (columns: number, fields: readonly LogField[]): number =>
    columns * (getNarrowCellWidth(model) + GAP) - GAP + getFieldsWidth(fields) + SLACK;
  const measures = measureLog(model, 0);
  return {
    ...measures,
    footerHeight: measures.footerHeight + SCROLLBAR_HEIGHT,
    minWidth: getWidth(clamp(usedColumns, 1, MIN_COLUMNS), essential) + MIN_EMPTY_ROOM,
    width: getWidth(PANEL_COLUMNS + 1, model.fields),
  };
}

/**
 * Beside a round, the run so far gets its room before the log's empty cells do. Where the round
 * would take all that is left, the cells become compact as well.
 * @param keptColumns the slots that are not forgotten
 */
export const measureLogBesideHistory = (
  model: LogShape,
  usual: LogMeasures,
  fields: readonly LogField[],
  keptColumns: number,
): LogMeasures => ({
  ...usual,
  minWidth: usual.minWidth - MIN_EMPTY_ROOM,
  compactWidth: measureYieldingLog(model, usual, fields, clamp(keptColumns, 2, MIN_COLUMNS))
    .minWidth,
});

/**
 * Beside columns, a log that scrolls gives way further: down to its slots in use as compact cells,
 * without empty columns.
 * @param usual what it takes if the columns have room enough
 */
export function measureYieldingLog(
  model: LogShape,
  usual: LogMeasures,
  fields: readonly LogField[],
  columns: number,
): LogMeasures {
  const cellWidth = columns > 1 ? getCompactCellWidth(model) : getNarrowCellWidth(model);
  const least = columns * (cellWidth + GAP) - GAP + getFieldsWidth(fields) + SLACK;
  return { ...usual, minWidth: Math.min(least, usual.minWidth), width: usual.minWidth };
}

/** Leaves out the least important fields for as long as the others crowd the slots. */
function omitFields(
  fields: readonly LogField[],
  isCrowded: (fields: readonly LogField[]) => boolean,
): readonly LogField[] {
  let kept = fields;
  for (const field of fields.toSorted((a, b) => a.priority - b.priority))
    if (isCrowded(kept)) kept = kept.filter((other) => other !== field);
  return kept;
}

/** For rows whose height is given. There are no names, and the first cell starts at the edge. */
export function layoutSharedLog(
  model: LogGridModel,
  width: number,
  rowHeight: number,
  maxColumns: number | undefined,
): LogLayout {
  const isSingleLine = rowHeight < getMinHeight(TWO_LINES);
  const columns =
    maxColumns === undefined
      ? fitScrollingColumns(model, width)
      : fitSlideColumns(model, width, maxColumns);
  const { headHeight, footerHeight } = measureLog(model, columns.visibleColumns);
  return {
    scale: 1,
    padding: 0,
    gridWidth: width,
    footerWidth: width,
    nameWidth: -GAP,
    ...columns,
    fieldsWidth: getFieldsWidth(columns.fields),
    hasFieldsBelow: false,
    headHeight,
    rowHeight,
    cellHeight: getCellHeight(isSingleLine ? ONE_LINE : TWO_LINES, rowHeight),
    footerHeight,
    isSingleLine,
    overflows: false,
  };
}

type Columns = Pick<LogLayout, 'visibleColumns' | 'cellWidth' | 'emptyWidth' | 'fields'>;

/** A slide has asked for its slots and fields. */
function fitSlideColumns(model: LogGridModel, width: number, maxColumns: number): Columns {
  const room = width + GAP - getFieldsWidth(model.fields);
  const visibleColumns = countColumns(room, getCellWidths(model), maxColumns);
  return { visibleColumns, cellWidth: room / visibleColumns - GAP, fields: model.fields };
}

/** The slots in use, and one column for all that are forgotten. */
const countNeededColumns = ({ columnCount, forgottenCount = 0 }: LogGridModel): number =>
  Math.max(1, columnCount - Math.max(0, forgottenCount - 1));

/**
 * A log that scrolls shows as many slots as fit. Its empty columns give way first, then its cells
 * become compact, and its essential fields go last.
 */
function fitScrollingColumns(model: LogGridModel, width: number): Columns {
  const narrow = getNarrowCellWidth(model);
  const compact = getCompactCellWidth(model);
  const needed = countNeededColumns(model);
  const getRoom = (fields: readonly LogField[]): number => width + GAP - getFieldsWidth(fields);
  const count = (room: number, cell = narrow): number => Math.floor(room / (cell + GAP) + 0.01);
  const kept = omitFields(model.fields, (some) => {
    const isEssential = some.length <= ESSENTIAL_FIELDS;
    return isEssential
      ? count(getRoom(some)) < 1
      : count(getRoom(some)) < Math.min(needed, MIN_COLUMNS);
  });
  const room = getRoom(kept);
  const wanted = clamp(count(room), needed, needed + (model.justForgottenCount ?? 0));
  const hasFullEmptyColumns = count(room) >= wanted + EMPTY_COLUMNS;
  const hasNarrowEmptyColumns = !hasFullEmptyColumns && count(room - MIN_EMPTY_ROOM) >= wanted;
  const emptyRoom = hasNarrowEmptyColumns ? MIN_EMPTY_ROOM : 0;
  const visibleColumns = hasFullEmptyColumns ? count(room) : clamp(count(room, compact), 1, wanted);
  const fields = widenFields(
    kept,
    room - emptyRoom - visibleColumns * (narrow + GAP + CELL_COMFORT),
  );
  const widest = (getRoom(fields) - emptyRoom) / visibleColumns - GAP;
  if (!hasNarrowEmptyColumns) return { visibleColumns, cellWidth: widest, fields };
  const cellWidth = Math.min(widest, getCellWidths(model)[0] + CELL_STRETCH);
  const emptyWidth = (getRoom(fields) - visibleColumns * (cellWidth + GAP)) / EMPTY_COLUMNS - GAP;
  return { visibleColumns, cellWidth, emptyWidth, fields };
}

/** Two-line cells if all servers fit that way, in the largest font that leaves them room. */
export function layoutLogGrid(model: LogGridModel, options: LayoutOptions): LogLayout {
  const [twoLines, oneLine] = [false, true].map((isSingleLine) => {
    const beside = arrange(model, options, isSingleLine, false);
    if (!options.isPhone || beside.visibleColumns >= MIN_COLUMNS) return beside;
    const below = arrange(model, options, isSingleLine, true);
    const gainsSlots = below.visibleColumns > beside.visibleColumns;
    // In a low panel, seeing every server matters more than wider cells or a further slot.
    const hidesServers = options.density === 'compact' && isSingleLine && below.overflows;
    if (hidesServers && beside.cellWidth >= BRIEF_WIDTH) return beside;
    const isTooNarrow =
      beside.cellWidth < STATUS_WIDTH || (gainsSlots && beside.visibleColumns < 2);
    return isTooNarrow || (gainsSlots && !below.overflows) ? below : beside;
  }) as [LogLayout, LogLayout];
  const isSlide = options.density === 'presentation' && !options.isPhone;
  const gainsSize = isSlide && oneLine.scale >= MIN_ONE_LINE_GAIN * twoLines.scale;
  return twoLines.overflows || gainsSize ? oneLine : twoLines;
}

function arrange(
  model: LogGridModel,
  options: LayoutOptions,
  isSingleLine: boolean,
  hasFieldsBelow: boolean,
): LogLayout {
  const { density, maxColumns, isPhone = false, prefersSlots } = options;
  const shape = isSingleLine ? ONE_LINE : TWO_LINES;
  const rowCount = Math.max(1, model.rows.length);
  // A change of acceptors shows only across several slots, so a phone's cells are as narrow as a status.
  const isTight = isPhone && density === 'presentation' && model.membersHeading !== undefined;
  const padding = PADDING[density];
  // A hole shows only beside the slot that it blocks, so a phone's low panel shortens names and statuses.
  const isCramped = isPhone && isSingleLine && density === 'compact';
  const isBrief = isCramped && !hasFieldsBelow && model.columnCount > 1;
  const hasBareNames = model.hasBareNames || isCramped;
  const nameWidth = getNameWidth({ ...model, hasBareNames }, isSingleLine, isPhone);
  const headHeight = getHeadHeight(model);
  const besideValue = density === 'compact' ? VALUE_MARGIN : BALLOT_WIDTH;
  const [needed, narrow] = getCellWidths(model, isSingleLine, besideValue);
  const shortened = isBrief ? Math.max(BRIEF_WIDTH, getValueWidth(model) + CHECKS_WIDTH) : narrow;
  const least = isTight ? STATUS_WIDTH : shortened;
  const widths = [needed, least] as const;
  const getWidth = (columns: number, cell: number, fields: readonly LogField[]): number =>
    2 * padding + nameWidth + columns * (cell + GAP) + getFieldsWidth(fields);

  const wanted = maxColumns ?? PANEL_COLUMNS;
  const comfortableHeight =
    2 * padding +
    headHeight +
    rowCount * (getMinHeight(shape) + ROW_COMFORT) +
    model.footerLines * LINE;
  const scale = clamp(
    Math.min(
      options.width / getWidth(wanted, needed, model.fields),
      options.height / comfortableHeight,
    ),
    1,
    isTight ? 1 : MAX_SCALE[density],
  );
  const [width, height] = [options.width / scale, options.height / scale];

  const isCrowded = (fields: readonly LogField[]): boolean => {
    const isEssential = fields.length <= ESSENTIAL_FIELDS;
    const cell = prefersSlots || isEssential ? least : needed;
    const columns = Math.min(
      wanted,
      MIN_COLUMNS,
      isEssential ? clamp(model.columnCount, 1, 2) : Infinity,
    );
    return fields.length > 0 && getWidth(columns, cell, fields) > width;
  };
  const kept =
    !isPhone && density === 'compact' ? omitFields(model.fields, isCrowded) : model.fields;
  const getRoom = (fields: readonly LogField[]): number =>
    width - getWidth(0, 0, hasFieldsBelow ? [] : fields);

  const preferred = isSingleLine ? SINGLE_LINE_PANEL_COLUMNS : PANEL_COLUMNS;
  const minColumns = prefersSlots ? preferred : MIN_COLUMNS;
  // A slide cannot scroll, so a phone, or a log of a few slots, shortens the statuses if all then fit.
  const fitsBriefly =
    model.hasShortValues &&
    (isPhone || wanted <= MIN_COLUMNS) &&
    density === 'presentation' &&
    getWidth(wanted, BRIEF_WIDTH, hasFieldsBelow ? [] : kept) <= width;
  const visibleColumns = fitsBriefly
    ? wanted
    : countColumns(getRoom(kept), widths, maxColumns, minColumns);
  const fields = widenFields(kept, getRoom(kept) - visibleColumns * (needed + GAP));
  const beside = hasFieldsBelow ? [] : fields;
  const room = getRoom(fields);
  const cellWidth = clamp(room / visibleColumns - GAP, 0, needed + CELL_STRETCH);
  const gridWidth = getWidth(visibleColumns, cellWidth, beside) - 2 * padding;
  const footerWidth = (width + gridWidth) / 2 - padding;

  const fieldsHeight = hasFieldsBelow
    ? LINE * countLines(fields.map(getInlineWidth), gridWidth, SPACE)
    : 0;
  const below = hasFieldsBelow ? 2 * CARD_PADDING + fieldsHeight : 0;
  const rowsWithoutFields = model.rows.filter(({ values }) => !values.some(Boolean)).length;
  const wraps = model.footerLines > 0 && model.hasLongNotes && footerWidth < NOTE_WIDTH;
  const fullFooter = (model.footerLines + (wraps ? 1 : 0)) * LINE;
  const free =
    height -
    2 * padding -
    headHeight -
    rowCount * (below + getMinHeight(shape)) +
    rowsWithoutFields * fieldsHeight;
  // A panel would rather scroll to a second note than keep room for it.
  const leastFooter = density === 'compact' ? Math.min(fullFooter, LINE) : fullFooter;
  const overflows = free < leastFooter;
  // Where only the rows fit, they fill the panel rather than leave half a line for the footer.
  const spare = free - (overflows && density === 'compact' ? GAP : fullFooter);
  const growth = Number.isFinite(height) ? spare / rowCount : ROW_COMFORT;
  const rowHeight = clamp(
    getMinHeight(shape) + growth,
    getMinHeight(shape),
    shape.maxCell + shape.maxGap,
  );
  return {
    scale,
    padding,
    gridWidth,
    footerWidth,
    nameWidth,
    visibleColumns,
    cellWidth,
    fields,
    fieldsWidth: getFieldsWidth(beside),
    hasFieldsBelow,
    headHeight,
    rowHeight: rowHeight + below,
    cellHeight: getCellHeight(shape, rowHeight),
    // Room that is only kept for later notes is no reason to scroll.
    footerHeight: clamp(free, 0, fullFooter),
    isSingleLine,
    overflows,
  };
}

function widenFields(fields: readonly LogField[], spare: number): readonly LogField[] {
  const wanted = sum(fields, ({ extraWidth }) => extraWidth);
  const share = wanted > 0 ? clamp(spare / wanted, 0, 1) : 0;
  return fields.map((field) => ({
    ...field,
    width: field.width + share * (field.extraWidth ?? 0),
  }));
}

/** Cells get narrower than they need only to show the slots that are asked for. */
function countColumns(
  room: number,
  [needed, least]: readonly [number, number],
  maxColumns: number | undefined,
  minColumns = MIN_COLUMNS,
): number {
  const count = (cell: number): number => Math.floor(room / (cell + GAP) + 0.01);
  const squeezed = Math.min(count(least), maxColumns ?? minColumns);
  return Math.max(1, squeezed, maxColumns === undefined ? count(needed) : 0);
}

/** The cell and the gap share what a row has beyond its least height. */
const getCellHeight = (shape: RowShape, rowHeight: number): number =>
  Math.min(shape.maxCell, shape.minCell + 0.6 * (rowHeight - getMinHeight(shape)));

/** On a phone a list of roles wraps, which leaves room for another slot. */
function getNameWidth(model: LogGridModel, isSingleLine: boolean, isPhone: boolean): number {
  const name = NAME_SIZE * (max(model.rows, ({ name }) => getTextWidth(name)) ?? 0);
  if (model.hasBareNames) return name + GAP;
  const roles = Math.min(
    model.detailWidth ?? 0,
    isPhone ? getTextWidth('acceptor') : MAX_NAME_WIDTH,
  );
  const detail = Math.max(
    roles,
    getTextWidth('crashed') + GAP,
    getTextWidth(model.membersHeading ?? ''),
  );
  const width = isSingleLine ? name + GAP + detail : Math.max(name, detail);
  return Math.min(width, MAX_NAME_WIDTH);
}

/** Below the cells, a field is preceded by its heading. */
const getInlineWidth = ({ shortHeading, inlineWidth }: LogField): number =>
  getTextWidth(shortHeading) + GAP + inlineWidth;

/** The first visible column: the last ones are shown, unless that would hide `focus`. */
export function getDefaultStart(total: number, visible: number, focus: number | null): number {
  const last = Math.max(0, total - visible);
  // The column before the focus gives it context.
  return focus === null || focus >= last ? last : Math.max(0, focus - (visible > 2 ? 1 : 0));
}

/** The last start that shows each column that fits together with those listed before it. */
export function getStartShowing(columns: readonly number[], visible: number): number {
  const shown: number[] = [];
  for (const column of columns)
    if (column >= 0 && shown.every((other) => Math.abs(other - column) < visible))
      shown.push(column);
  return Math.min(...shown);
}
