import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { clamp } from '../../../lib/geometry';
import type { LogLayout } from '../layout/layout';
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
} from '../layout/selectColumns';
import type { LogGridModel } from '../types';

/** Browsers limit the width of an element. */
const MAX_SCROLL_WIDTH = 8_000_000;
const PIXELS_PER_COLUMN = 80;

export interface ColumnWindowOptions {
  /** Until the user scrolls, a long log folds what lies between its kept columns. */
  readonly folds?: boolean;
  /** Columns to have in view until the user scrolls, the most important first. */
  readonly keptColumns?: readonly number[];
  /** A column to keep in view. When it changes, the log scrolls back to it. */
  readonly focusColumn?: number | null;
  /** A column to scroll into view once. */
  readonly revealColumn?: number | null;
}

interface ColumnWindow {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly tracks: readonly Track[];
  readonly cellWidth: number;
  /** The number of columns that can be reached. */
  readonly total: number;
  /** The width to add to the scroller's content, in pixels. */
  readonly scrollRange: number;
  readonly isScrolledAway: boolean;
  /** Scrolls as little as possible. */
  show(column: number): void;
  follow(): void;
  onScroll(): void;
}

/** The log as it was drawn when the user went to one of its columns. */
interface Anchor {
  readonly column: number;
  readonly tracks: readonly Track[];
  readonly cellWidth: number;
}

/**
 * Maps a native scrollbar to a window of whole columns. The window follows the end of the log until
 * the user scrolls away.
 * @param hasSpareColumn an empty column after the last can be reached, if need be by scrolling
 */
export function useColumnWindow(
  model: LogGridModel,
  layout: LogLayout,
  options: ColumnWindowOptions,
  hasSpareColumn: boolean,
): ColumnWindow {
  const { folds = false, focusColumn: focus = null, revealColumn: reveal = null } = options;
  const { columnCount, isOpenEnded } = model;
  const scroller = useRef<HTMLDivElement>(null);
  const [scrolledStart, setScrolledStart] = useState<number | null>(null);
  /** A click may change the kept columns, but the clicked cell has to stay under the pointer. */
  const [pinned, setPinned] = useState<{ kept: readonly number[]; columnCount: number } | null>(
    null,
  );
  const kept = pinned?.columnCount === columnCount ? pinned.kept : (options.keptColumns ?? []);
  const [anchor, setAnchor] = useState<Anchor | null>(null);

  const end = isOpenEnded ? Math.max(columnCount, layout.visibleColumns) : columnCount;
  const total = Math.max(end, columnCount + (hasSpareColumn ? 1 : 0));
  const visible = Math.min(total, layout.visibleColumns);
  const hidden = total - visible;
  const defaultStart = folds
    ? hidden
    : Math.min(getDefaultStart(end, visible, focus), getStartShowing(kept, visible));
  const start = Math.min(hidden, scrolledStart ?? defaultStart);
  const step = Math.min(PIXELS_PER_COLUMN, MAX_SCROLL_WIDTH / Math.max(1, hidden));

  const heldTracks =
    anchor &&
    holdColumn(anchor.column, anchor.tracks, model, { ...layout, cellWidth: anchor.cellWidth });
  // Another run would otherwise get these tracks once its log is as long.
  const hasLeftAnchor = anchor !== null && heldTracks === null && focus === null;
  if (hasLeftAnchor) setAnchor(null);

  const isFolded = folds && scrolledStart === null;
  const { tracks, cellWidth } = isFolded
    ? getFoldedTracks()
    : { tracks: listScrolledTracks(), cellWidth: layout.cellWidth };

  function getFoldedTracks(): Pick<ColumnWindow, 'tracks' | 'cellWidth'> {
    if (anchor && heldTracks) return { tracks: heldTracks, cellWidth: anchor.cellWidth };
    const cellWidth = fitCellWidth(model, kept, layout);
    const extent = { ...model, narrowCount: model.forgottenCount ?? 0 };
    return { tracks: foldLog(extent, kept, { ...layout, cellWidth }), cellWidth };
  }
  function listScrolledTracks(): readonly Track[] {
    const window = listWindow(start, visible, layout);
    const lacksSpare = hasSpareColumn && start + visible === columnCount;
    return lacksSpare ? addEmptyColumns(window, columnCount, layout) : window;
  }

  function show(column: number): void {
    if (hasColumn(tracks, column)) return;
    const wanted = clamp(clamp(start, column - visible + 1, column), 0, hidden);
    setScrolledStart(wanted === defaultStart && !folds ? null : wanted);
  }
  function follow(): void {
    setScrolledStart(null);
    setPinned(null);
  }
  function onScroll(): void {
    const column = Math.round((scroller.current?.scrollLeft ?? 0) / step);
    if (column !== start) setScrolledStart(column === defaultStart ? null : column);
  }

  const drawn = useRef({ kept, tracks, cellWidth });
  const [previous, setPrevious] = useState({ focus, reveal });
  if (previous.focus !== focus || previous.reveal !== reveal) {
    setPrevious({ focus, reveal });
    if (focus !== null && previous.focus !== focus) setAnchor({ ...drawn.current, column: focus });
    if (previous.focus !== focus || reveal === null) follow();
    else if (hasColumn(drawn.current.tracks, reveal))
      setPinned({ kept: drawn.current.kept, columnCount });
    else show(reveal);
  }
  useLayoutEffect(() => {
    drawn.current = { kept, tracks, cellWidth };
  });
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element && Math.round(element.scrollLeft / step) !== start)
      element.scrollLeft = start * step;
  }, [start, step]);

  const isScrolledAway = scrolledStart !== null && (folds ? hidden > 0 : start < defaultStart);
  return {
    scroller,
    tracks,
    cellWidth,
    total,
    scrollRange: hidden * step,
    isScrolledAway,
    show,
    follow,
    onScroll,
  };
}
