import { useLayoutEffect, useRef, useState } from 'react';
import { clamp, getDefaultStart } from './layout';

/** Browsers limit the width of an element. */
const MAX_SCROLL_WIDTH = 8_000_000;
const PIXELS_PER_COLUMN = 80;

interface ColumnWindowOptions {
  readonly total: number;
  readonly visible: number;
  /** Kept in view until the user scrolls. */
  readonly focus: number | null;
  /** Scrolled into view once, when it changes. */
  readonly reveal: number | null;
}

/**
 * Maps a native scrollbar to a window of whole columns. The window follows the end of the log until
 * the user scrolls away.
 */
export function useColumnWindow({ total, visible, focus, reveal }: ColumnWindowOptions) {
  const scroller = useRef<HTMLDivElement>(null);
  const [scrolledStart, setScrolledStart] = useState<number | null>(null);
  const hidden = Math.max(0, total - visible);
  const defaultStart = getDefaultStart(total, visible, focus);
  const start = Math.min(hidden, scrolledStart ?? defaultStart);
  const step = Math.min(PIXELS_PER_COLUMN, MAX_SCROLL_WIDTH / Math.max(1, hidden));

  function scrollTo(column: number): void {
    if (column !== start) setScrolledStart(column === defaultStart ? null : column);
  }
  /** Scrolls as little as possible. */
  const show = (column: number): void =>
    scrollTo(clamp(clamp(start, column - visible + 1, column), 0, hidden));

  const [previous, setPrevious] = useState({ focus, reveal });
  if (previous.focus !== focus || previous.reveal !== reveal) {
    setPrevious({ focus, reveal });
    if (previous.focus !== focus) setScrolledStart(null);
    else if (reveal !== null) show(reveal);
  }

  const getScrolledColumn = (): number => Math.round((scroller.current?.scrollLeft ?? 0) / step);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element && Math.round(element.scrollLeft / step) !== start)
      element.scrollLeft = start * step;
  }, [start, step]);

  return {
    scroller,
    start,
    /** The width to add to the scroller's content, in pixels. */
    scrollRange: hidden * step,
    isScrolledAway: scrolledStart !== null && start < hidden,
    show,
    follow: (): void => setScrolledStart(null),
    onScroll: (): void => scrollTo(getScrolledColumn()),
  };
}
