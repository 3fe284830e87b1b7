import { LINE } from '../sizes.ts';
import type { LogGridModel } from '../types.ts';
import { layoutLogGrid } from './layout.ts';

/** How much narrower a slide's log is than the box around it, in em. */
const FRAME_WIDTH = 0.5;

/**
 * Returns the minimum height, in em, at which a slide's log of this width has space for every
 * server and note.
 */
export function getMinLogHeight(
  model: LogGridModel,
  width: number,
  maxColumns: number,
  isPhone: boolean,
): number {
  const options = {
    width: width - FRAME_WIDTH,
    height: 0,
    density: 'presentation',
    maxColumns,
    isPhone,
  } as const;
  const { padding, headHeight, rowHeight } = layoutLogGrid(model, options);
  return 2 * padding + headHeight + model.rows.length * rowHeight + model.footerLines * LINE;
}
