import { type FocusEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import { FROZEN_COLUMN_COUNT } from './gridLayout';
import type { GridPosition } from './gridNavigation';

/**
 * Gives the grid a single tab stop: the last focused cell, or a visible cell while focus is outside
 * the grid.
 */
export function useRovingTabIndex(
  grid: RefObject<HTMLElement | null>,
  window: { first: number; end: number },
) {
  const [active, setActive] = useState<GridPosition>({ row: 1, column: FROZEN_COLUMN_COUNT });
  const [inside, setInside] = useState(false);
  const wanted = useRef<GridPosition | null>(null);

  useLayoutEffect(() => {
    const position = wanted.current;
    if (!position) return;
    wanted.current = null;
    grid.current?.querySelector<HTMLElement>(selectorOf(position))?.focus();
  });

  const stop = inside ? active : clampToWindow(active, window);
  return {
    /** The cell that has the tab stop. */
    stop,
    /** Moves focus once the cell is rendered. */
    moveTo(position: GridPosition) {
      wanted.current = position;
      setActive(position);
    },
    onFocus(event: FocusEvent<HTMLElement>) {
      setInside(true);
      const { row, column } = event.target.dataset;
      if (row !== undefined && column !== undefined)
        setActive({ row: Number(row), column: Number(column) });
    },
    onBlur(event: FocusEvent<HTMLElement>) {
      if (!event.currentTarget.contains(event.relatedTarget)) setInside(false);
    },
    /** The ARIA and focus props of a cell. */
    props(row: number, column: number, label: string, more: CellOptions = {}) {
      return {
        role: more.role ?? 'gridcell',
        'aria-label': label,
        'aria-selected': more.selected,
        'aria-colspan': more.span,
        'aria-colindex': column + 1,
        'data-row': row,
        'data-column': column,
        tabIndex: stop.row === row && stop.column === column ? 0 : -1,
      } as const;
    },
  };
}

interface CellOptions {
  readonly role?: 'gridcell' | 'rowheader' | 'columnheader';
  readonly selected?: boolean;
  readonly span?: number;
}

export type RovingTabIndex = ReturnType<typeof useRovingTabIndex>;

const selectorOf = ({ row, column }: GridPosition) =>
  `[data-row="${row}"][data-column="${column}"]`;

function clampToWindow(
  { row, column }: GridPosition,
  { first, end }: { first: number; end: number },
): GridPosition {
  if (column < FROZEN_COLUMN_COUNT) return { row, column };
  const inLane = Math.max(first, Math.min(end - 1, column - FROZEN_COLUMN_COUNT));
  return { row, column: inLane + FROZEN_COLUMN_COUNT };
}
