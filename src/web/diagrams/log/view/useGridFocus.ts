import { least } from 'd3-array';
import { type FocusEvent, type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { clamp } from '#lib/geometry';
import { isFocusedByPointer, restoreFocus } from '../../../design-system/focusTracking.ts';
import { type GridPosition, moveInGrid } from './gridNavigation.ts';

/**
 * The dimensions of the log's grid for keyboard navigation. Column 0 holds the row headers,
 * followed by the slots and then the fields.
 */
interface GridShape {
  readonly rowCount: number;
  readonly slotCount: number;
  readonly fieldCount: number;
  /** The indexes of the slots in view. */
  readonly shown: readonly number[];
  /**
   * The index of the row of chosen values, which has no field columns. Null if there is no such
   * row.
   */
  readonly chosenRow: number | null;
}

export type CellRole = 'cell' | 'rowheader' | 'columnheader';

export interface GridCellProps {
  readonly role: CellRole | 'gridcell';
  readonly 'aria-colindex': number;
  readonly 'data-row'?: number;
  readonly tabIndex?: number;
}

export type GetCellProps = (row: number, column: number, role?: CellRole) => GridCellProps;

export const getStaticCellProps: GetCellProps = (_, column, role = 'cell') => ({
  role,
  'aria-colindex': column + 1,
});

/** Gives the grid a single tab stop, which the arrow keys move, as in the ARIA grid pattern. */
export function useGridFocus(shape: GridShape, showSlot: (index: number) => void) {
  const { rowCount, slotCount, fieldCount, shown, chosenRow } = shape;
  const grid = useRef<HTMLDivElement>(null);
  const [active, setActive] = useState<GridPosition>({ row: 1, column: 1 });
  const hasFocus = useRef(false);
  /**
   * The previously focused cell, or null if a key moved the focus. It is kept to check whether that
   * cell was focused by a click, because key presses then still go to the page's shortcuts.
   */
  const origin = useRef<HTMLElement | null>(null);

  const isSlot = (column: number): boolean => column > 0 && column <= slotCount;
  const row = Math.min(active.row, rowCount - 1);
  const lastColumn = slotCount + (row === chosenRow ? 0 : fieldCount);
  const wanted = Math.min(active.column, lastColumn);
  const nearestShown = least(shown, (index) => Math.abs(index + 1 - wanted)) ?? 0;
  const column = isSlot(wanted) ? nearestShown + 1 : wanted;

  // Focus follows the tab stop, also when the focused cell scrolls out of the window.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs whenever the tab stop moves
  useLayoutEffect(() => {
    const stop = hasFocus.current && grid.current?.querySelector<HTMLElement>('[tabindex="0"]');
    if (!stop) return;
    if (isFocusedByPointer(origin.current)) restoreFocus(stop, origin.current);
    else stop.focus();
  }, [row, column]);

  const getCellProps: GetCellProps = (cellRow, cellColumn, role = 'cell') => ({
    role: role === 'cell' ? 'gridcell' : role,
    'aria-colindex': cellColumn + 1,
    'data-row': cellRow,
    tabIndex: cellRow === row && cellColumn === column ? 0 : -1,
  });

  return {
    grid,
    getCellProps,
    /** Moves the focus if the key is a navigation key, and returns whether it was one. */
    move(event: KeyboardEvent): boolean {
      const size = { rows: rowCount, columns: 1 + slotCount + fieldCount, page: shown.length };
      const to = moveInGrid(event, { row, column }, size);
      if (!to) return false;
      // React reports no focus event when a closing form returns the focus, but a key press proves
      // that the grid has it.
      hasFocus.current = true;
      origin.current = null;
      if (event.key === 'Home' || event.key === 'End' || isSlot(to.column))
        showSlot(clamp(to.column - 1, 0, slotCount - 1));
      setActive(to);
      return true;
    },
    onFocus({ target }: FocusEvent<HTMLElement>): void {
      if (target.dataset.row === undefined) return;
      hasFocus.current = true;
      origin.current = target;
      const index = Number(target.getAttribute('aria-colindex'));
      setActive({ row: Number(target.dataset.row), column: index - 1 });
    },
    onBlur(): void {
      hasFocus.current = false;
    },
  };
}
