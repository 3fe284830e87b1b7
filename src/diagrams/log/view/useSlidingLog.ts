import type { RefObject } from 'react';
import { useSlidingColumns } from '../../useSlidingColumns';
import type { LabelSource } from '../layout/placeLabels';

/** These are placed from the log's left edge. Within the log, logMarks.css moves them. */
const MARKS = '.log-bar, .log-boundary, .log-boundary-step, .log-label';

/** Slides the log's slots as it scrolls on or widens. It widens to the left, so places are measured from its right edge. */
export function useSlidingLog(
  grid: RefObject<HTMLElement | null>,
  { tracks, scale, layout }: Pick<LabelSource, 'tracks' | 'scale' | 'layout'>,
  isMoving: boolean,
): void {
  const places = new Map([[MARKS, -layout.gridWidth]]);
  for (const { first, column, isFold } of tracks)
    if (!isFold) places.set(`[data-seq="${column.slot}"]`, scale.getEdge(first) - layout.gridWidth);
  useSlidingColumns(places, isMoving, (selector) => grid.current?.querySelectorAll(selector) ?? []);
}
