/* Chooses the columns in view, from what the run asks for and where the user has scrolled. */

import type { LogGridModel } from '../types';
import type { LogLayout } from './layout';
import {
  addEmptyColumns,
  fitCellWidth,
  foldLog,
  getDefaultStart,
  getStartShowing,
  hasColumn,
  holdColumn,
  listWindow,
  type Track,
} from './selectColumns';

export interface WindowOptions {
  /** Whether a long log hides the columns between its `keptColumns` until the user scrolls. */
  readonly folds?: boolean | undefined;
  /** Columns to have in view until the user scrolls, the most important first. */
  readonly keptColumns?: readonly number[] | undefined;
  /** A column to keep in view. When it changes, the log scrolls back to it. */
  readonly focusColumn?: number | null | undefined;
  /** The first column in view, once the user has scrolled. */
  readonly scrolledStart?: number | null;
  readonly anchor?: Anchor | null;
}

/**
 * The log's columns as they were drawn when the user went to one of them, `column`. They are kept
 * so that this column does not move from under the pointer.
 */
export interface Anchor {
  readonly column: number;
  readonly tracks: readonly Track[];
  readonly cellWidth: number;
}

export interface ColumnWindow {
  readonly tracks: readonly Track[];
  readonly cellWidth: number;
  /** The number of columns that scrolling can reach. `visible` of them fit in view. */
  readonly total: number;
  readonly visible: number;
  /** The first column in view. `defaultStart` is the first if the user has not scrolled. */
  readonly start: number;
  readonly defaultStart: number;
  /** Whether the log can still be drawn as it was when the user went to the anchor's column. */
  readonly fitsAnchor: boolean;
  readonly isScrolledAway: boolean;
}

/**
 * How many of the most important columns must be in view. Two are enough for a hole and the slot
 * that waits for it.
 */
const ESSENTIAL_COLUMNS = 2;

/** Chooses the log's columns in view. With `hasSpareColumn`, an empty column after the last can be reached, if need be by scrolling. */
export function selectWindow(
  model: LogGridModel,
  layout: LogLayout,
  options: WindowOptions,
  hasSpareColumn: boolean,
): ColumnWindow {
  const { folds = false, keptColumns = [], focusColumn = null } = options;
  const { scrolledStart = null, anchor = null } = options;
  const { columnCount, isOpenEnded } = model;
  const end = isOpenEnded ? Math.max(columnCount, layout.visibleColumns) : columnCount;
  const total = Math.max(end, columnCount + (hasSpareColumn ? 1 : 0));
  const visible = Math.min(total, layout.visibleColumns);
  const hidden = total - visible;
  const defaultStart = folds
    ? hidden
    : Math.min(getDefaultStart(end, visible, focusColumn), getStartShowing(keptColumns, visible));
  const start = Math.min(hidden, scrolledStart ?? defaultStart);
  const heldTracks =
    anchor &&
    holdColumn(anchor.column, anchor.tracks, model, { ...layout, cellWidth: anchor.cellWidth });

  function fold(): Pick<ColumnWindow, 'tracks' | 'cellWidth'> {
    if (anchor && heldTracks) return { tracks: heldTracks, cellWidth: anchor.cellWidth };
    const cellWidth = fitCellWidth(model, keptColumns, layout);
    const extent = { ...model, narrowCount: model.forgottenCount ?? 0 };
    const room = { ...layout, cellWidth };
    const tracks = foldLog(extent, keptColumns, room);
    const essential = [...new Set(keptColumns)].slice(0, ESSENTIAL_COLUMNS);
    const isSufficient = (some: readonly Track[]): boolean =>
      essential.every((column) => hasColumn(some, column));
    if (isSufficient(tracks)) return { tracks, cellWidth };
    // The fold before them gives way too, since the log also offers those entries as "earlier".
    const cut = foldLog({ ...extent, forgottenCount: Math.min(...essential) }, keptColumns, room);
    return { tracks: isSufficient(cut) ? cut : tracks, cellWidth };
  }
  function scroll(): Pick<ColumnWindow, 'tracks' | 'cellWidth'> {
    const window = listWindow(start, visible, layout);
    const lacksSpare = hasSpareColumn && start + visible === columnCount;
    const tracks = lacksSpare ? addEmptyColumns(window, columnCount, layout) : window;
    return { tracks, cellWidth: layout.cellWidth };
  }

  const isFolded = folds && scrolledStart === null;
  return {
    ...(isFolded ? fold() : scroll()),
    total,
    visible,
    start,
    defaultStart,
    fitsAnchor: heldTracks !== null,
    isScrolledAway: scrolledStart !== null && (folds ? hidden > 0 : start < defaultStart),
  };
}
