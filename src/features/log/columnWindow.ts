/** The horizontal viewport of the log grid. Columns are zero-based, even if the first slot is 1. */
export interface ColumnViewport {
  readonly scrollLeft: number;
  /** Pixels available for the scrolling columns. */
  readonly width: number;
  readonly columnWidth: number;
}

/** Extra columns rendered on each side, so that scrolling never shows a gap. */
const OVERSCAN = 2;
/**
 * When the newest column leaves the viewport, scroll so that up to this fraction is free after it.
 */
const TRAILING_SPACE_RATIO = 1 / 3;

/** Counts only whole columns. */
export function countFittingColumns({ width, columnWidth }: ColumnViewport): number {
  return columnWidth > 0 ? Math.max(1, Math.floor(width / columnWidth)) : 1;
}

const freeColumns = (viewport: ColumnViewport) =>
  Math.floor(countFittingColumns(viewport) * TRAILING_SPACE_RATIO);

/** Covers all known slots plus trailing space, and at least fills the viewport. */
export function getTotalColumnCount(newest: number, viewport: ColumnViewport): number {
  const partlyVisibleCount =
    viewport.columnWidth > 0 ? Math.ceil(viewport.width / viewport.columnWidth) : 1;
  // Counting the partly visible column lets scrolling always stop at a column boundary.
  return Math.max(
    partlyVisibleCount,
    newest + 1 + freeColumns(viewport) + (partlyVisibleCount - countFittingColumns(viewport)),
  );
}

/** Includes overscan. `end` is exclusive. */
export function getVisibleColumnRange(
  count: number,
  viewport: ColumnViewport,
): { readonly first: number; readonly end: number } {
  const { scrollLeft, width, columnWidth } = viewport;
  if (columnWidth <= 0) return { first: 0, end: Math.min(count, 1) };
  const first = Math.floor(scrollLeft / columnWidth) - OVERSCAN;
  const end = Math.ceil((scrollLeft + width) / columnWidth) + OVERSCAN;
  return { first: Math.max(0, Math.min(first, count - 1)), end: Math.min(count, end) };
}

/** True only if the whole column is visible. */
export function isColumnInView(
  column: number,
  { scrollLeft, width, columnWidth }: ColumnViewport,
): boolean {
  const left = column * columnWidth;
  // Allow one pixel, because browsers round scroll positions.
  return left >= scrollLeft - 1 && left + columnWidth <= scrollLeft + width + 1;
}

/**
 * Moves several columns at a time, so that the log rarely scrolls. Ignores the current scroll
 * position, so stepping forward and back shows the same view.
 */
export function getScrollLeftForNewest(newest: number, viewport: ColumnViewport): number {
  const beyond = newest + 1 - countFittingColumns(viewport);
  const stride = freeColumns(viewport) + 1;
  return Math.max(0, Math.ceil(beyond / stride) * stride * viewport.columnWidth);
}

/** Centres the column as far as possible, unless it is already in view. */
export function getScrollLeftForColumn(column: number, viewport: ColumnViewport): number {
  if (isColumnInView(column, viewport)) return viewport.scrollLeft;
  return Math.max(0, Math.round((column + 0.5) * viewport.columnWidth - viewport.width / 2));
}
