import { useLayoutEffect, useRef, useState } from 'react';
import { clamp } from '../../../lib/geometry';
import { getDefaultStart, getStartShowing } from './layout';

/** Browsers limit the width of an element. */
const MAX_SCROLL_WIDTH = 8_000_000;
const PIXELS_PER_COLUMN = 80;

interface ColumnWindowOptions {
  readonly total: number;
  /** The window follows this end of the log. Any further columns can only be scrolled to. */
  readonly end: number;
  readonly visible: number;
  /** Kept in view until the user scrolls. */
  readonly focus: number | null;
  /** Likewise as far as they fit, but a change does not undo the user's scrolling. */
  readonly kept: readonly number[];
  /** Scrolled into view once, when it changes. */
  readonly reveal: number | null;
}

/**
 * Maps a native scrollbar to a window of whole columns. The window follows the end of the log until
 * the user scrolls away.
 */
export function useColumnWindow(options: ColumnWindowOptions) {
  const { total, end, visible, focus, kept, reveal } = options;
  const scroller = useRef<HTMLDivElement>(null);
  const [scrolledStart, setScrolledStart] = useState<number | null>(null);
  const hidden = Math.max(0, total - visible);
  const defaultStart = Math.min(
    getDefaultStart(end, visible, focus),
    getStartShowing(kept, visible),
  );
  const start = Math.min(hidden, scrolledStart ?? defaultStart);
  const step = Math.min(PIXELS_PER_COLUMN, MAX_SCROLL_WIDTH / Math.max(1, hidden));

  function scrollTo(column: number): void {
    if (column !== start) setScrolledStart(column === defaultStart ? null : column);
  }
  /** Scrolls as little as possible. */
  const show = (column: number, from = start): void =>
    scrollTo(clamp(clamp(from, column - visible + 1, column), 0, hidden));

  const drawnStart = useRef(start);
  const [previous, setPrevious] = useState({ focus, reveal });
  if (previous.focus !== focus || previous.reveal !== reveal) {
    setPrevious({ focus, reveal });
    if (previous.focus !== focus || reveal === null) setScrolledStart(null);
    // A click may change the default start, but the clicked cell has to stay under the pointer.
    else show(reveal, drawnStart.current);
  }

  const getScrolledColumn = (): number => Math.round((scroller.current?.scrollLeft ?? 0) / step);
  useLayoutEffect(() => {
    drawnStart.current = start;
    const element = scroller.current;
    if (element && Math.round(element.scrollLeft / step) !== start)
      element.scrollLeft = start * step;
  }, [start, step]);

  return {
    scroller,
    start,
    /** The width to add to the scroller's content, in pixels. */
    scrollRange: hidden * step,
    isFollowing: scrolledStart === null,
    isScrolledAway: scrolledStart !== null && start < defaultStart,
    show,
    follow: (): void => setScrolledStart(null),
    onScroll: (): void => scrollTo(getScrolledColumn()),
  };
}
