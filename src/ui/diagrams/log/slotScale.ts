import { range } from 'd3-array';
import { scaleBand } from 'd3-scale';
import { clamp } from '../../../lib/geometry';
import { GAP, type LogLayout } from './layout';

/** Where slots are in a row of the log, as CSS lengths. Columns are numbered from the log's first. */
export interface SlotScale {
  /** The width of a cell. */
  readonly cellWidth: string;
  /** From the start of the row to the middle of the gap before a column. */
  getEdge(column: number): string;
  /** The box from the edge before `first` to the edge after `last`, cut to the visible columns. */
  getSpan(first: number, last: number): { readonly left: string; readonly width: string };
}

/**
 * One band per visible column, which includes half of the gap on either side. The range is the
 * share of the room that names and fields leave, so it holds when a scrollbar narrows the row.
 */
export function createSlotScale(layout: LogLayout, start: number, emptyColumns = 0): SlotScale {
  const { visibleColumns, nameWidth, fieldsWidth, emptyWidth = 0 } = layout;
  const end = start + visibleColumns;
  const band = scaleBand(range(start, end), [0, 1]);
  const getShare = (column: number) => band(column) ?? (column < start ? 0 : 1);
  // The narrow, empty columns after the visible ones have a fixed width.
  const getEmptyRoom = (column: number): number =>
    clamp(column - end, 0, emptyColumns) * (emptyWidth + GAP);
  const fixedWidth = nameWidth + fieldsWidth + getEmptyRoom(Infinity);
  const toLength = (share: number, em: number) =>
    `calc(${(100 * share).toFixed(3)}% + ${(em - share * fixedWidth).toFixed(3)}em)`;
  const getEdge = (column: number) =>
    toLength(getShare(column), nameWidth + GAP / 2 + getEmptyRoom(column));
  return {
    cellWidth: toLength(band.bandwidth(), -GAP),
    getEdge,
    getSpan: (first, last) => ({
      left: getEdge(first),
      width: toLength(
        getShare(last + 1) - getShare(first),
        getEmptyRoom(last + 1) - getEmptyRoom(first),
      ),
    }),
  };
}
