import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react';
import { useElementSize } from '../../design-system/useElementSize.ts';
import {
  getListHeight,
  getScrollTopForRow,
  getVisibleRowRange,
  type RowMetrics,
} from './windowing.ts';

interface VirtualListOptions {
  readonly count: number;
  /** Index of the expanded row, or -1. */
  readonly open: number;
  /**
   * Whether the run is playing. While it plays, the last row stays in view unless the user has
   * scrolled away.
   */
  readonly playing: boolean;
}

/**
 * Renders only the visible rows of a long list, and keeps the list scrolled to its end as it grows.
 *
 * We do not use `@tanstack/react-virtual`, because it lays out every row again whenever a row is
 * added, which happens in every step. In version 3.22 of its core, that took 0.6 ms for 10,000 rows
 * and 20 ms for a million. Our rows have one height, so their positions are simply calculated.
 */
export function useVirtualList({ count, open, playing }: VirtualListOptions) {
  const [scroller, { height: viewport }] = useElementSize<HTMLDivElement>();
  const [probe, { height }] = useElementSize<HTMLElement>();
  const [extra, setExtra] = useState(0);
  const [scrollTop, setScrollTop] = useState(0);
  const [following, setFollowing] = useState(true);
  const rows: RowMetrics = { count, height, open, extra: open < 0 ? 0 : extra };
  const total = getListHeight(rows);
  const latest = useRef({ rows, viewport, total });

  /**
   * The scroll position to render for. While the list follows its end, this is the end, so that new
   * rows are rendered before the browser has scrolled to them.
   */
  const top = following ? Math.max(0, total - viewport) : scrollTop;

  const scrollTo = useCallback(
    (wanted: number) => {
      if (!scroller.current) return;
      scroller.current.scrollTop = wanted;
      // Update now: the scroll event only arrives in the next frame.
      setScrollTop(scroller.current.scrollTop);
    },
    [scroller],
  );

  useLayoutEffect(() => {
    latest.current = { rows, viewport, total };
  });

  // A manual step always scrolls to its event.
  // biome-ignore lint/correctness/useExhaustiveDependencies: must run whenever the count changes
  useLayoutEffect(() => {
    if (!playing) setFollowing(true);
  }, [count, playing]);

  useLayoutEffect(() => {
    if (following && scroller.current) scroller.current.scrollTop = total - viewport;
  }, [following, total, viewport, scroller]);

  const onScroll = useCallback(() => {
    const scrolled = scroller.current?.scrollTop ?? 0;
    const { total: all, viewport: viewportHeight, rows: metrics } = latest.current;
    const atEnd = scrolled + viewportHeight >= all - metrics.height;
    if (!atEnd) setScrollTop(scrolled);
    setFollowing(atEnd);
  }, [scroller]);

  const reveal = useCallback(
    (row: number) => {
      const { rows: metrics, viewport: viewportHeight, total: all } = latest.current;
      const scrolled = scroller.current?.scrollTop ?? 0;
      const wanted = getScrollTopForRow(row, scrolled, viewportHeight, metrics);
      setFollowing(wanted + viewportHeight >= all - metrics.height);
      if (wanted !== scrolled) scrollTo(wanted);
      else setScrollTop(scrolled);
    },
    [scroller, scrollTo],
  );

  return {
    refs: { scroller, probe },
    rows,
    total,
    ...getVisibleRowRange(top, viewport, rows),
    page: height > 0 ? Math.max(1, Math.floor(viewport / height) - 1) : 1,
    following,
    onScroll,
    reveal,
    setExtra,
    follow: useCallback(() => setFollowing(true), []),
  };
}

/** Reports how much taller the expanded row is than a normal row. */
export function useExpandedRowHeight(
  ref: RefObject<HTMLElement | null>,
  isOpen: boolean,
  onChange: (extra: number) => void,
): void {
  useLayoutEffect(() => {
    const element = ref.current;
    if (!isOpen || !element) return;
    const measure = () => onChange(element.offsetHeight - rowHeightOf(element));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref, isOpen, onChange]);
}

/** The normal row height, from the style sheet. */
function rowHeightOf(row: HTMLElement): number {
  return Number.parseFloat(getComputedStyle(row).minHeight) || 0;
}
