/*
 * Decides which columns are in view when not all fit. The oldest are folded, and each run of folded
 * columns is replaced by one narrow column that counts them:
 *
 *   all     [0] [1] [2] [crash] [3] [4] [5]
 *   shown   [4 earlier instances]   [4] [5]
 *
 * A kept column, such as the one in which a value was chosen, is folded after all others.
 */

import { groups, range, sum } from 'd3-array';
import type { Column, ColumnsModel } from './model';

/** A column in view, or a fold. It stands for the columns from `first` to `last`. */
export interface ShownColumn {
  readonly first: number;
  readonly last: number;
  readonly fold: Fold | null;
}

export interface Fold {
  /** The side to which it lets the user pan. */
  readonly direction: -1 | 1;
  readonly rows: readonly string[];
}

/**
 * @param widths of each column, in em
 * @returns nothing if not even the last column fits
 */
export function foldColumns(
  model: ColumnsModel,
  widths: readonly number[],
  foldWidth: number,
  room: number,
): readonly ShownColumn[] {
  const { columns, pannedBy = 0 } = model;
  const end = Math.max(1, columns.length - pannedBy);
  const folded = new Set(range(end, columns.length));
  const getWidth = ({ first, fold }: ShownColumn): number =>
    fold ? foldWidth : (widths[first] ?? 0);

  // Most columns of a long run are folded, so folds are counted only once the others fit by themselves.
  let columnsWidth = sum(widths.slice(0, end));
  for (const next of [...getFoldingOrder(columns.slice(0, end), pannedBy > 0), null]) {
    if (columnsWidth <= room) {
      const shown = listShown(model, folded, end);
      if (sum(shown, getWidth) <= room) return shown;
    }
    if (next === null) break;
    for (const index of next) if (!folded.has(index)) columnsWidth -= widths[index] ?? 0;
    for (const index of next) folded.add(index);
  }
  return [];
}

/** The steps of folding, each with the indexes of its columns. The last column is never folded. */
function getFoldingOrder(
  columns: readonly Column[],
  isPanned: boolean,
): readonly (readonly number[])[] {
  const older = range(columns.length - 1);
  const singly = older.map((index) => [index]);
  // A user who pans wants to see what is next to the edge, important or not.
  if (isPanned) return singly;
  const latestGroup = columns.findLast(({ group }) => group !== undefined)?.group;
  const whole = groups(older, (index) => columns[index]?.group ?? index)
    .filter(
      ([group]) =>
        group !== latestGroup ||
        columns.some((one) => one.group === group && one.importance === 'minor'),
    )
    .map(([, indexes]) => indexes);
  const having = (importance: Column['importance']): readonly (readonly number[])[] =>
    whole.filter(([first = 0]) => columns[first]?.importance === importance);
  return [...having('minor'), ...having(undefined), ...singly];
}

function listShown(model: ColumnsModel, folded: ReadonlySet<number>, end: number): ShownColumn[] {
  const { columns, earlierCount } = model;
  const isFolded = (index: number): boolean => index < 0 || folded.has(index);
  const inView = new Set(columns.filter((_, i) => !isFolded(i)).map(({ group }) => group));
  const shown: ShownColumn[] = [];
  // The position -1 stands for everything that is older than the model.
  let first = earlierCount > 0 ? -1 : 0;
  while (first < columns.length) {
    let last = first;
    while (isFolded(first) && folded.has(last + 1)) last++;
    const hidden = columns
      .slice(Math.max(0, first), last + 1)
      .flatMap(({ group }) => (group === undefined || inView.has(group) ? [] : group));
    const count = new Set(hidden).size + (first < 0 ? earlierCount : 0);
    const place = first >= end ? 'later' : shown.length === 0 ? 'earlier' : 'more';
    shown.push({
      first,
      last,
      fold: isFolded(first) ? describeFold(count, place, model.unit) : null,
    });
    first = last + 1;
  }
  return shown;
}

function describeFold(count: number, place: 'earlier' | 'more' | 'later', unit: string): Fold {
  const direction = place === 'later' ? 1 : -1;
  if (count === 0) return { direction, rows: [place, 'events'] };
  return { direction, rows: [`${count} ${place}`, count === 1 ? unit : `${unit}s`] };
}
