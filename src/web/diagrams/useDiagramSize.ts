import { type RefObject, useCallback, useState } from 'react';
import type { Size } from '#lib/geometry';
import { useResizeObserver } from '../design-system/useElementSize.ts';
import type { SharedRows } from './rowScale.ts';

interface Measurement extends Size {
  /**
   * The diagram's fraction of the combined width of the timeline and the log at the time of the
   * measurement.
   */
  readonly share: number;
}

/**
 * Returns a ref for the timeline's or the log's container, and the size in px that the container
 * will have after this render. The size is predicted, because a measurement arrives one render late
 * when the boundary between the two moves. Both would then be laid out twice, and arrows would
 * slide in from a layout that nobody has seen.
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
