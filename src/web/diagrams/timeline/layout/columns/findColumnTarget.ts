import { sort } from 'd3-array';
import { type Box, boxesOverlap, type Point } from '#lib/geometry';
import { isJsonEqual } from '#lib/json';
import type { Column, ColumnMark } from '../../types/columns.ts';
import type { Pointer, TimelineTarget } from '../../types/targets.ts';
import type { ColumnsLayout } from './layoutColumns.ts';

/** How far outside a column's box or text a click still counts as a hit, in em. */
const MARGIN = 0.15;

const contains = (box: Box, { x, y }: Point): boolean =>
  boxesOverlap(box, { x: x - MARGIN, y: y - MARGIN, width: 2 * MARGIN, height: 2 * MARGIN });

export const getColumnTarget = ({ slot, lastStep, group }: Column): TimelineTarget | null =>
  slot === undefined
    ? null
    : { kind: 'column', slot, step: lastStep, isDecision: group === String(slot) };

export function getMarkTarget({ message, own, lane }: ColumnMark): TimelineTarget | null {
  if (message) return { kind: 'arrow', id: message.id };
  return own ? { kind: 'ownMark', lane, step: own.step } : null;
}

/**
 * Returns the click target under the pointer in a column view: the message behind a server's box, a
 * column, or a placeholder for hidden columns. Returns null if the pointer is on none of them.
 */
export function findColumnTarget(layout: ColumnsLayout, pointer: Pointer): TimelineTarget | null {
  const { x, y } = pointer;
  const fold = layout.folds.find(
    ({ x1, x2, top, bottom }) => x >= x1 && x <= x2 && y >= top && y <= bottom,
  );
  if (fold) return { kind: 'fold', direction: fold.direction, pannedBy: fold.pannedBy };
  const placed = layout.columns.find(({ x1, x2 }) => x >= x1 && x <= x2);
  if (!placed) return null;
  const { column, marks, texts } = placed;
  const mark = marks.find(({ box }) => contains(box, pointer))?.mark;
  if (mark) return getMarkTarget(mark) ?? getColumnTarget(column);
  const text = texts.find(({ box }) => contains(box, pointer));
  const isOnLine = Math.abs(x - placed.x) <= pointer.reach && y >= placed.top && y <= placed.bottom;
  return text || isOnLine ? getColumnTarget(column) : null;
}

/**
 * Returns the event after which a click on a server's lane at `x` takes effect. This is the last
 * event shown in the column to the left of the click.
 */
export function findColumnStepAt({ columns }: ColumnsLayout, x: number): number {
  const left = columns.findLast((placed) => placed.x <= x);
  return left ? left.column.lastStep : (columns[0]?.column.firstStep ?? 1) - 1;
}

/**
 * Returns the point at which to show the action label of a column, or of a box in it, when it has
 * the keyboard focus.
 */
export function getColumnTargetPoint(layout: ColumnsLayout, target: TimelineTarget): Point | null {
  const isTarget = (other: TimelineTarget | null): boolean => isJsonEqual(other, target);
  const fold = layout.folds.find(
    ({ pannedBy }) => target.kind === 'fold' && target.pannedBy === pannedBy,
  );
  if (fold) return { x: (fold.x1 + fold.x2) / 2, y: (fold.top + fold.bottom) / 2 };
  for (const { column, x, top, marks } of layout.columns) {
    if (isTarget(getColumnTarget(column))) return { x, y: top };
    const box = marks.find(({ mark }) => isTarget(getMarkTarget(mark)))?.box;
    if (box) return { x, y: box.y + box.height / 2 };
  }
  return null;
}

/**
 * Lists the columns and their boxes in keyboard navigation order: from left to right, and within a
 * column from top to bottom.
 */
export function listColumnTargets({ columns, folds }: ColumnsLayout): readonly TimelineTarget[] {
  return sort([...folds, ...columns], ({ x1 }) => x1).flatMap((placed): TimelineTarget[] => {
    if (!('column' in placed))
      return [{ kind: 'fold', direction: placed.direction, pannedBy: placed.pannedBy }];
    const { column } = placed;
    return [getColumnTarget(column), ...column.marks.map(getMarkTarget)].filter(
      (target) => target !== null,
    );
  });
}
