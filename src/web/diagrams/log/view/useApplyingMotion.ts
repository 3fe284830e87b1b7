import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useMediaQuery } from '../../../design-system/useMediaQuery.ts';
import type { LogRow } from '../types.ts';

/**
 * The maximum time to animate the cells that a server applies at once, however many there are.
 * Together with the store's animation, this takes at most a second.
 */
const MAX_CELLS_MS = 750;
const FILL_MS = 250;

/**
 * Animates the cells that a server has just applied by filling them one after another, and then
 * colours the affected entry in its store.
 */
export function useApplyingMotion(
  grid: RefObject<HTMLElement | null>,
  rows: readonly LogRow[],
  isFast: boolean,
): void {
  const isMotionReduced = useMediaQuery('(prefers-reduced-motion: reduce)');
  const previous = useRef(rows);
  useLayoutEffect(() => {
    const before = previous.current;
    previous.current = rows;
    if (isMotionReduced || isFast) return;
    for (const [i, { appliedCount = 0 }] of rows.entries()) {
      const appliedBefore = before[i]?.appliedCount ?? appliedCount;
      if (appliedCount <= appliedBefore) continue;
      const row = grid.current?.querySelectorAll('.log-server')[i];
      if (row) animateRow(row, appliedBefore);
    }
  }, [grid, rows, isMotionReduced, isFast]);
}

/**
 * Returns a cell's zero-based slot column. It subtracts 2, because `aria-colindex` counts from 1
 * and includes the column of server names.
 */
const getColumn = (cell: Element): number => Number(cell.getAttribute('aria-colindex')) - 2;

function animateRow(row: Element, firstColumn: number): void {
  // After a seek to another part of the log, nothing in view was waiting to be applied.
  const wasWaitingInView = [...row.querySelectorAll('.log-cell')].some(
    (cell) => getColumn(cell) <= firstColumn,
  );
  if (!wasWaitingInView) return;
  const cells = [...row.querySelectorAll('[data-state="applied"]')].filter(
    (cell) => getColumn(cell) >= firstColumn,
  );
  const duration = Math.min(FILL_MS, MAX_CELLS_MS / cells.length);
  const boxShadow = [
    'inset 0 calc(-0.35 * var(--log-cell-height)) var(--surface)',
    'inset 0 0 var(--surface)',
  ];
  for (const [i, cell] of cells.entries())
    cell.animate?.({ boxShadow }, { duration, delay: i * duration, fill: 'backwards' });
  const plain = { offset: 0, color: 'var(--ink)', backgroundColor: 'transparent' };
  const timing = { duration: FILL_MS, delay: cells.length * duration, fill: 'backwards' } as const;
  row.querySelector('[data-access]')?.animate?.([plain], timing);
}
