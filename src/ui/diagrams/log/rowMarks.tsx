import type { ReactNode } from 'react';
import type { RowContext } from './LogRows';
import type { LogColumn } from './model';

/** Which of `columns` is the first that a row has kept; -1 if none is. */
export const findBoundary = (columns: readonly LogColumn[], row: number): number =>
  columns.findIndex(({ cells }) => cells[row]?.isBoundary);

/**
 * What is drawn over one server's cells: its part of the garbage collection boundary, its window,
 * membership changes and disputed majorities. The accessible names and the notes say the same.
 */
export function renderRowMarks(context: RowContext, row: number): ReactNode {
  const { model, columns, boundaryColumns, start, scale } = context;
  const [first, last] = model.rows[row]?.window ?? [-1, -1];
  const end = start + columns.length - 1;
  const [own, below] = [findBoundary(boundaryColumns, row), findBoundary(boundaryColumns, row + 1)];
  const hasLine = own >= 0 && model.boundaryLabel !== null;
  const getSpan = (from: number, to: number) => scale.getSpan(start + from, start + to);
  const getLine = (column: number) => ({ left: scale.getEdge(start + column) });
  return (
    <>
      {first <= end && last >= start && (
        <i
          className="log-window"
          style={scale.getSpan(first, last)}
          data-open-start={first < start || undefined}
          data-open-end={last > end || undefined}
        />
      )}
      {columns.map(
        ({ slot, isChange }, i) =>
          isChange && <i key={slot} className="log-change" style={getLine(i)} />,
      )}
      {columns.map(({ slot, cells }, i) => {
        const { majority, value } = cells[row] ?? {};
        if (!majority) return null;
        const joins = (other: number) => cells[other]?.majority === majority || undefined;
        return (
          <i
            key={slot}
            className="log-majority"
            style={getSpan(i, i)}
            data-look={value?.styleIndex ?? 'none'}
            data-joins-above={joins(row - 1)}
            data-joins-below={joins(row + 1)}
          />
        );
      })}
      {hasLine && <i className="log-boundary" style={getLine(own)} />}
      {hasLine && below >= 0 && own !== below && (
        <i
          className="log-boundary-step"
          style={getSpan(Math.min(own, below), Math.max(own, below) - 1)}
        />
      )}
    </>
  );
}
