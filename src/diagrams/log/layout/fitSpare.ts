/*
 * The column to propose in shows only on pointing, so the slots are chosen as if it took hardly any room.
 * This step finds it the rest of its width inside the log's panel.
 */

import { NARROW_CELL_WIDTH, SPARE_WIDTH } from '../sizes';
import type { LogCell, LogGridModel } from '../types';
import type { ColumnWindow } from './columnWindow';
import { fitCell } from './fitCell';
import type { LogLayout } from './layout';
import { isSpare, type Track } from './selectColumns';

/**
 * Narrows the cells by what the column lacks. If that would cost a cell a word, the column goes instead.
 * @param padding that of the panel, in which a part of the column may lie
 */
export function fitSpare(
  window: ColumnWindow,
  model: LogGridModel,
  layout: LogLayout,
  padding: number,
): ColumnWindow {
  const spare = window.tracks.at(-1);
  if (!spare || !isSpare(spare, model, { ...layout, cellWidth: window.cellWidth })) return window;
  const lacking = SPARE_WIDTH - padding - spare.width;
  if (lacking <= 0) return window;

  const others = window.tracks.slice(0, -1);
  const fullTracks = others.filter(({ isFold, width }) => !isFold && width === window.cellWidth);
  const cellWidth = window.cellWidth - lacking / fullTracks.length;
  const countParts = (cell: LogCell, width: number): number =>
    fitCell(cell, { ...layout, cellWidth: width }).flat().length;
  const losesWord = ({ first }: Track): boolean =>
    model
      .getColumn(first)
      .cells.some((cell) => countParts(cell, cellWidth) < countParts(cell, window.cellWidth));
  const isTooNarrow = cellWidth < Math.max(NARROW_CELL_WIDTH, model.valueWidth);
  if (isTooNarrow || fullTracks.some(losesWord)) return { ...window, tracks: others };

  const narrowed = others.map((track) =>
    fullTracks.includes(track) ? { ...track, width: cellWidth } : track,
  );
  return {
    ...window,
    cellWidth,
    tracks: [...narrowed, { ...spare, width: spare.width + lacking }],
  };
}
