/*
 * Decides which of the log's columns are in view. A log that follows its run folds what lies between
 * the columns that matter, and a log that scrolls shows neighbouring ones:
 *
 *   folded    [1] [9 more] [11] [12] [13] [ ]
 *   scrolled  [2] [3] [4] [5] [6]
 */

import { range, sort, sum } from 'd3-array';
import { FOLD_WIDTH, getForgottenWidth, NARROW_CELL_WIDTH, SPARE_WIDTH } from '../sizes';
import type { LogGridModel } from '../types';
import type { LogLayout } from './layout';

/** A column in view. It shows one of the log's columns or, as a fold, stands for the hidden ones from `first` to `last`. */
export interface Track {
  readonly first: number;
  readonly last: number;
  readonly isFold: boolean;
  /** The column's width, in em. */
  readonly width: number;
}

type Room = Pick<LogLayout, 'slotsWidth' | 'cellWidth' | 'gap' | 'spareWidth'>;
interface Extent extends Pick<LogGridModel, 'columnCount' | 'forgottenCount'> {
  readonly valueWidth?: number;
  /**
   * The number of leading columns that are only as wide as their values, because every server has
   * forgotten them.
   */
  readonly narrowCount?: number;
}

/** The number of columns that a new log shows, including empty ones. */
const FIRST_COLUMNS = 3;
/**
 * The number of slots that a long log tries to keep in view by narrowing its cells, so that the
 * user sees it grow.
 */
const LONG_LOG_COLUMNS = 5;

const getSpareWidth = ({ spareWidth = SPARE_WIDTH }: Room): number => spareWidth;

const toTrack = (column: number, width: number): Track => ({
  first: column,
  last: column,
  isFold: false,
  width,
});

export const hasColumn = (tracks: readonly Track[], column: number): boolean =>
  tracks.some(({ first, isFold }) => first === column && !isFold);

/** Whether a column is the narrow empty one at the log's end, which is there only to propose in. */
export const isSpare = (
  { first, width }: Pick<Track, 'first' | 'width'>,
  { columnCount }: Extent,
  { cellWidth }: Room,
): boolean => first >= columnCount && width < 0.7 * cellWidth;

/** Covers rounding errors, in em. */
const TOLERANCE = 0.01;

const getFreeWidth = (tracks: readonly Track[], { slotsWidth, gap }: Room): number =>
  slotsWidth + TOLERANCE - sum(tracks, ({ width }) => width + gap);

export const listWindow = (start: number, count: number, { cellWidth }: Room): readonly Track[] =>
  range(start, start + count).map((column) => toTrack(column, cellWidth));

/**
 * Fills the width after the columns in view with empty columns, numbered from `next`. If hardly any
 * fit, the last may be narrow.
 */
export function addEmptyColumns(
  tracks: readonly Track[],
  next: number,
  room: Room,
): readonly Track[] {
  const free = getFreeWidth(tracks, room);
  const count = Math.floor(free / (room.cellWidth + room.gap));
  const full = [...tracks, ...listWindow(next, count, room)];
  const width = getFreeWidth(full, room) - room.gap;
  const needsNarrow = (count < 2 || full.length < FIRST_COLUMNS) && width >= getSpareWidth(room);
  return needsNarrow ? [...full, toTrack(next + count, width)] : full;
}

/** The columns in view for these slots. Each run of hidden slots becomes one narrow column, apart from the oldest forgotten ones. */
function listTracks(columns: readonly number[], extent: Extent, room: Room): readonly Track[] {
  const tracks: Track[] = [];
  const narrow = columns.filter((column) => column < (extent.narrowCount ?? 0));
  // The word "forgotten" needs two narrow columns below it, or one wide one.
  const narrowWidth = Math.min(
    room.cellWidth,
    narrow.length > 1 ? getForgottenWidth(extent) : Infinity,
  );
  let next = Math.min(extent.forgottenCount ?? 0, ...columns);
  for (const column of sort(new Set([...columns, extent.columnCount]))) {
    if (column > next)
      tracks.push({ first: next, last: column - 1, isFold: true, width: FOLD_WIDTH });
    if (column < extent.columnCount)
      tracks.push(toTrack(column, narrow.includes(column) ? narrowWidth : room.cellWidth));
    next = column + 1;
  }
  return tracks;
}

/**
 * The width of the log's cells, narrowed if that keeps more columns in view and their values still
 * fit. `kept` has the columns to keep, the most important first.
 */
export function fitCellWidth(
  model: Extent & Pick<LogGridModel, 'valueWidth'>,
  kept: readonly number[],
  room: Room,
): number {
  const least = Math.max(NARROW_CELL_WIDTH, model.valueWidth);
  const columns = [...new Set(kept)];
  const widths = range(columns.length, 0, -1).map((count) => {
    const tracks = listTracks(columns.slice(0, count), model, room);
    const free = getFreeWidth(tracks, room);
    return free >= 0 ? room.cellWidth : room.cellWidth + (free - TOLERANCE) / count;
  });
  const forKept = widths.find((width) => width >= least) ?? room.cellWidth;

  const heldCount = model.columnCount - (model.forgottenCount ?? 0);
  // A fold that hides a single column would save hardly any room.
  const needsFold = heldCount > LONG_LOG_COLUMNS + 1;
  const foldRoom = needsFold ? FOLD_WIDTH + room.gap : 0;
  const cellsWidth = room.slotsWidth - foldRoom - getSpareWidth(room) - room.gap;
  const forLongLog = cellsWidth / (needsFold ? LONG_LOG_COLUMNS : heldCount) - room.gap;
  const wouldFold = heldCount * (forKept + room.gap) > room.slotsWidth + TOLERANCE;
  const mayNarrow = wouldFold || heldCount >= LONG_LOG_COLUMNS;
  return mayNarrow && forLongLog >= least ? Math.min(forKept, forLongLog) : forKept;
}

/** Chooses the columns of a long log: those in `kept`, the most important first, and then as many of the newest as fit. */
export function foldLog(extent: Extent, kept: readonly number[], room: Room): readonly Track[] {
  const { columnCount } = extent;
  const getFree = (columns: readonly number[]): number =>
    getFreeWidth(listTracks(columns, extent, room), room);
  const maxCells = Math.floor(
    room.slotsWidth / (Math.min(room.cellWidth, getForgottenWidth(extent)) + room.gap),
  );
  const oldest = Math.max(columnCount - 1 - maxCells, 0);
  const newest = range(columnCount - 1, oldest - 1, -1);
  const candidates = [...new Set([...kept, ...newest])].filter(
    (column) => column >= 0 && column < columnCount,
  );
  // Kept columns may fit together although two of them and the fold between them do not.
  const allKept = candidates.filter((column) => kept.includes(column));
  const shown = candidates.slice(0, getFree(allKept) >= 0 ? Math.max(1, allKept.length) : 1);
  for (const column of candidates.slice(shown.length)) {
    // The empty column gives way to the first few entries, to one that matters, and to one that saves a fold.
    const isForgotten = column < (extent.forgottenCount ?? 0);
    const isAmongFirst = shown.length < (isForgotten ? 2 : 3);
    const savesFold = shown.includes(column - 1);
    const isNeeded = isAmongFirst || kept.includes(column) || savesFold;
    const spareRoom = isNeeded ? 0 : getSpareWidth(room) + room.gap;
    const isWanted = kept.includes(column) || shown.includes(column + 1);
    if (isWanted && getFree([...shown, column]) >= spareRoom) shown.push(column);
  }
  const tracks = listTracks(shown, extent, room);
  if (getFreeWidth(tracks, room) < 0) return tracks.filter(({ isFold }) => !isFold);
  return addEmptyColumns(tracks, columnCount, room);
}

/**
 * The log's columns up to `column`, as they were drawn before the user went back to it. Going back
 * shortens the log, which must not move that column from under the pointer. Null if the columns
 * have to be chosen anew, as when `column` is no longer the newest.
 */
export function holdColumn(
  column: number,
  drawn: readonly Track[],
  { columnCount, holes = [] }: Pick<LogGridModel, 'columnCount' | 'holes'>,
  room: Room,
): readonly Track[] | null {
  const isNewest = column === columnCount - 1 || column === columnCount;
  if (!isNewest || !hasColumn(drawn, column)) return null;
  const tracks = [...drawn.filter(({ last }) => last < column), toTrack(column, room.cellWidth)];
  const [firstHole] = holes;
  const hidesHole = firstHole !== undefined && !hasColumn(tracks, firstHole);
  if (hidesHole || getFreeWidth(tracks, room) < 0) return null;
  return addEmptyColumns(tracks, column + 1, room);
}

/** The first visible column: the last ones are shown, unless that would hide `focus`. */
export function getDefaultStart(total: number, visible: number, focus: number | null): number {
  const last = Math.max(0, total - visible);
  // The column before the focus gives it context.
  return focus === null || focus >= last ? last : Math.max(0, focus - (visible > 2 ? 1 : 0));
}

/**
 * The greatest start for a view of `visible` columns that still shows `columns`. If they do not all
 * fit, those earlier in the list take precedence.
 */
export function getStartShowing(columns: readonly number[], visible: number): number {
  const shown: number[] = [];
  for (const column of columns)
    if (column >= 0 && shown.every((other) => Math.abs(other - column) < visible))
      shown.push(column);
  return Math.min(...shown);
}
