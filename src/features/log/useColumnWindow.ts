import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import { useElementSize } from '../../ui/useElementSize';
import {
  type ColumnViewport,
  getScrollLeftForColumn,
  getScrollLeftForNewest,
  getTotalColumnCount,
  getVisibleColumnRange,
  isColumnInView,
} from './columnWindow';

/**
 * Virtualizes the log's columns (zero-based) and keeps the newest in view until the user scrolls
 * away.
 */
export function useColumnWindow(newest: number) {
  const [scroller, { width }] = useElementSize<HTMLDivElement>();
  const [frozen, { width: frozenWidth }] = useElementSize<HTMLDivElement>();
  const [probe, { width: columnWidth }] = useElementSize<HTMLElement>();
  const [scrollLeft, setScrollLeft] = useState(0);
  const [following, setFollowing] = useState(true);
  const unscrolled = { scrollLeft: 0, width: Math.max(0, width - frozenWidth), columnWidth };
  // Computed during render, so that the correct columns appear in the first frame.
  const wanted = following ? getScrollLeftForNewest(newest, unscrolled) : null;
  const [followed, setFollowed] = useState({ wanted, newRunSettings: newest });
  if (wanted !== followed.wanted || newest !== followed.newRunSettings) {
    setFollowed({ wanted, newRunSettings: newest });
    if (wanted !== null) setScrollLeft(wanted);
  }
  const viewport: ColumnViewport = { ...unscrolled, scrollLeft };
  const latest = useRef({ viewport, newRunSettings: newest });

  const scrollTo = useCallback(
    (left: number) => {
      if (!scroller.current) return;
      scroller.current.scrollLeft = left;
      // Update now: the scroll event only arrives in the next frame.
      setScrollLeft(scroller.current.scrollLeft);
    },
    [scroller],
  );

  useLayoutEffect(() => {
    latest.current = {
      viewport: { scrollLeft, width: viewport.width, columnWidth },
      newRunSettings: newest,
    };
  });

  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls again whenever the newest column changes
  useLayoutEffect(() => {
    if (wanted !== null && scroller.current) scroller.current.scrollLeft = wanted;
  }, [wanted, newest, scroller]);

  const onScroll = useCallback(() => {
    const { scrollLeft: left = 0 } = scroller.current ?? {};
    const { viewport: currentViewport, newRunSettings: last } = latest.current;
    // Round to a column, because scrolling within one needs no render.
    setScrollLeft(
      currentViewport.columnWidth > 0 ? left - (left % currentViewport.columnWidth) : left,
    );
    setFollowing(last < 0 || isColumnInView(last, { ...currentViewport, scrollLeft: left }));
  }, [scroller]);

  const reveal = useCallback(
    (column: number) => {
      const { scrollLeft: left = 0 } = scroller.current ?? {};
      scrollTo(getScrollLeftForColumn(column, { ...latest.current.viewport, scrollLeft: left }));
    },
    [scroller, scrollTo],
  );

  const follow = useCallback(() => setFollowing(true), []);

  const count = getTotalColumnCount(newest, viewport);
  return {
    refs: { scroller, frozen, probe },
    count,
    ...getVisibleColumnRange(count, viewport),
    lane: viewport,
    following,
    onScroll,
    reveal,
    follow,
  };
}
