import { type RefObject, useCallback, useState } from 'react';
import type { Size } from '#lib/geometry';
import { useResizeObserver } from '../design-system/useElementSize.ts';
import type { SharedRows } from './rowScale.ts';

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
  const [measured, setMeasured] = useState<Measurement>({ width: 0, height: 0, share });
  const growth = measured.width > 0 ? Math.round((share - measured.share) * pictureWidth) : 0;
  const width = measured.width + growth;
  const { height } = measured;

  const correct = useCallback(
    (actual: Size): void => {
      if (actual.width !== width || actual.height !== height) setMeasured({ ...actual, share });
    },
    [share, width, height],
  );
  return [useResizeObserver<HTMLDivElement>(correct), { width, height }];
}
