import type { ReactNode } from 'react';
import type { LogColumn } from './model';
import type { SlotScale } from './slotScale';

/** Which of `columns` is the first that a row has kept; -1 if none is. */
export const findBoundary = (columns: readonly LogColumn[], row: number): number =>
  columns.findIndex(({ cells }) => cells[row]?.isBoundary);

/**
 * What is drawn over one server's cells: its part of the garbage collection boundary, membership
 * changes and disputed majorities. The cells' accessible names and the notes say the same.
 * @param boundaryColumns `columns`, and any further one that the boundary may precede
 * @param start the index of the first of `columns`
 */
export function renderRowMarks(
  columns: readonly LogColumn[],
  boundaryColumns: readonly LogColumn[],
  start: number,
  row: number,
  scale: SlotScale,
): ReactNode {
  const [own, below] = [findBoundary(boundaryColumns, row), findBoundary(boundaryColumns, row + 1)];
  const getSpan = (from: number, to: number) => scale.getSpan(start + from, start + to);
  const getLine = (column: number) => ({ left: scale.getEdge(start + column) });
  return (
    <>
      {columns.map(
        ({ slot, isChange }, i) =>
          isChange && <i key={slot} className="log-change" style={getLine(i)} />,
      )}
      {columns.map(({ slot, cells }, i) => {
        const { majority, value } = cells[row] ?? {};
        if (!majority) return null;
        const joins = (other: number) => cells[other]?.majority === majority || undefined;
        return (
          <div
            key={slot}
            className="log-majority"
            style={getSpan(i, i)}
            data-look={value?.styleIndex ?? 'none'}
            data-joins-above={joins(row - 1)}
            data-joins-below={joins(row + 1)}
            aria-hidden="true"
          >
            {!joins(row - 1) && <b>{majority}</b>}
          </div>
        );
      })}
      {own >= 0 && <i className="log-boundary" style={getLine(own)} />}
      {own >= 0 && below >= 0 && own !== below && (
        <i
          className="log-boundary-step"
          style={getSpan(Math.min(own, below), Math.max(own, below) - 1)}
        />
      )}
    </>
  );
}
