import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Size } from '../lib/geometry';
import type { SharedRows } from './rowScale';

interface Measurement extends Size {
  /** The diagram's share of the picture's width when it was measured. */
  readonly share: number;
}

/**
 * The size that the timeline or the log has after this render, in px. When the edge between them
 * moves, a measurement comes one render late. Both would be laid out twice, and arrows would slide
 * in from a layout that nobody has seen.
 */
export function useDiagramSize(
  diagram: 'timeline' | 'log',
  rows: SharedRows | undefined,
): readonly [ref: RefObject<HTMLDivElement | null>, size: Size] {
  const logShare = rows?.logShare ?? 0;
  const share = diagram === 'log' ? logShare : 1 - logShare;
  const pictureWidth = rows ? rows.pictureWidth * rows.fontSize : 0;
  const ref = useRef<HTMLDivElement>(null);
  const isMounted = useRef(false);
  const [measured, setMeasured] = useState<Measurement>({ width: 0, height: 0, share });
  const growth = measured.width > 0 ? Math.round((share - measured.share) * pictureWidth) : 0;
  const width = measured.width + growth;
  const { height } = measured;

  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (): void => {
      const actual = { width: element.offsetWidth, height: element.offsetHeight };
      if (actual.width !== width || actual.height !== height) setMeasured({ ...actual, share });
    };
    // Later measurements wait for the observer, which costs the browser no extra layout.
    if (!isMounted.current) measure();
    isMounted.current = true;
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [share, width, height]);
  return [ref, { width, height }];
}
