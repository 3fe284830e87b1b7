/** A list of equally tall rows, one of which may be expanded by `extra` pixels. */
export interface RowMetrics {
  readonly count: number;
  readonly height: number;
  /** Index of the expanded row, or -1. */
  readonly open: number;
  readonly extra: number;
}

const OVERSCAN = 4;

export const getListHeight = ({ count, height, open, extra }: RowMetrics): number =>
  count * height + (open >= 0 && open < count ? extra : 0);

export const getRowTop = (row: number, { height, open, extra }: RowMetrics): number =>
  row * height + (open >= 0 && row > open ? extra : 0);

function rowAt(y: number, { height, open, extra }: RowMetrics): number {
  if (open < 0 || y < (open + 1) * height) return Math.floor(y / height);
  return Math.max(open, Math.floor((y - extra) / height));
}

/**
 * Returns the range of rows to render at this scroll position, including a few extra rows on each
 * side. `end` is exclusive.
 */
export function getVisibleRowRange(
  scrollTop: number,
  viewport: number,
  rows: RowMetrics,
): { readonly first: number; readonly end: number } {
  if (rows.height <= 0) return { first: 0, end: Math.min(rows.count, 1) };
  const first = rowAt(Math.max(0, scrollTop), rows) - OVERSCAN;
  const end = rowAt(scrollTop + viewport, rows) + 1 + OVERSCAN;
  return { first: Math.max(0, Math.min(first, rows.count)), end: Math.min(rows.count, end) };
}

/** The nearest scroll position at which the row is fully visible. */
export function getScrollTopForRow(
  row: number,
  scrollTop: number,
  viewport: number,
  rows: RowMetrics,
): number {
  const top = getRowTop(row, rows);
  const bottom = top + rows.height + (row === rows.open ? rows.extra : 0);
  if (bottom > scrollTop + viewport) return Math.min(top, bottom - viewport);
  return Math.min(scrollTop, top);
}
