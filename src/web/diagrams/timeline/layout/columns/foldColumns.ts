/*
 * Decides which columns are in view when not all fit. The oldest are folded, and each run of folded
 * columns is replaced by one narrow column that counts them:
 *
 *   all     [0] [1] [2] [crash] [3] [4] [5]
 *   shown   [4 earlier instances]   [4] [5]
 *
 * Important columns, such as the one in which a value was chosen, are folded after all others.
 */

import { groups, range, sort, sum } from 'd3-array';
import type { Column, ColumnsModel } from '../../types/columns.ts';

/**
 * A visible column. It shows either one of the model's columns or, if `fold` is set, a narrow
 * placeholder for the hidden columns from `first` to `last`.
 */
export interface ShownColumn {
  readonly first: number;
  readonly last: number;
  readonly fold: Fold | null;
}

export interface Fold {
  /**
   * The direction in which the view pans when the user clicks this placeholder for hidden columns:
   * -1 for earlier, 1 for later.
   */
  readonly direction: -1 | 1;
  readonly count: number;
  readonly rows: readonly string[];
}

/** The widths that decide which columns have to be hidden, in em. */
export interface FoldingRoom {
  /** The width of each column, including the gap after it. */
  readonly widths: readonly number[];
  readonly foldWidth: number;
  readonly width: number;
  /**
   * Whether the diagram is as narrow as a phone's. It then prefers to keep adjacent columns
   * visible, because each gap needs a placeholder column of its own.
   */
  readonly isNarrow: boolean;
}

/**
 * Whether a column explains nothing, such as a superseded election, and the caption does not refer
 * to it.
 */
export const isNoise = ({ noise, importance }: Column): boolean =>
  noise !== undefined && importance === 'minor';

/**
 * Chooses the visible columns, and replaces each series of hidden columns with a narrow
 * placeholder. Returns an empty list if not even the last column fits.
 */
export function foldColumns(model: ColumnsModel, room: FoldingRoom): readonly ShownColumn[] {
  const { columns, pannedBy = 0 } = model;
  const end = Math.max(1, columns.length - pannedBy);
  const listOldest = (last: number): number[][] => range(last - 1).map((index) => [index]);
  const listNoise = (last: number): number[] =>
    range(last - 1).filter((index) => isNoise(columns[index] as Column));
  // A user who pans wants to see what is next to the edge, important or not.
  if (pannedBy > 0) return foldUntilFitting(model, room, end, listOldest(end));
  if (!room.isNarrow)
    return foldUntilFitting(model, room, end, getFoldingOrder(columns), listNoise(end));

  const foldOldest = (last: number): readonly ShownColumn[] =>
    foldUntilFitting(model, room, last, [listNoise(last), ...listOldest(last)]);
  const list = (importance: Column['importance']): number[] =>
    range(end).filter((index) => columns[index]?.importance === importance);
  const pointed = list('pointed');
  const needed = pointed.length > 0 ? pointed : list('cited');
  const showsNeeded = (shown: readonly ShownColumn[]): boolean =>
    needed.every((index) => shown.some(({ first, fold }) => first === index && !fold));
  const ends = range(end, pointed.at(-1) ?? end - 1, -1);
  const neighbours = ends.map(foldOldest).find(showsNeeded);
  const order = sort(range(end - 1), (index) => needed.includes(index)).map((index) => [index]);
  return neighbours ?? foldUntilFitting(model, room, end, order);
}

/**
 * Returns the visible columns after hiding those of minor importance for which `isFolded` is true.
 * The last column is never hidden.
 */
export function foldMinorColumns(
  model: ColumnsModel,
  isFolded: (column: Column, index: number) => boolean = () => true,
): readonly ShownColumn[] {
  const { columns } = model;
  const minor = columns
    .slice(0, -1)
    .flatMap((column, index) =>
      column.importance === 'minor' && isFolded(column, index) ? index : [],
    );
  return listShown(model, new Set(minor), columns.length);
}

/**
 * Hides columns until the rest fit, taking one list of column indexes from `order` at a time, and
 * returns the visible columns. The columns in `noise`, and those from index `end` on, are always
 * hidden.
 */
function foldUntilFitting(
  model: ColumnsModel,
  { widths, foldWidth, width }: FoldingRoom,
  end: number,
  order: readonly (readonly number[])[],
  noise: readonly number[] = [],
): readonly ShownColumn[] {
  const folded = new Set(range(end, model.columns.length));
  const getWidth = (shown: ShownColumn): number =>
    shown.fold ? foldWidth : (widths[shown.first] ?? 0);
  let unfoldedWidth = sum(widths.slice(0, end));
  function fold(indexes: readonly number[]): void {
    for (const index of indexes) folded.add(index);
    unfoldedWidth -= sum(indexes, (index) => widths[index]);
  }
  function unfold(indexes: readonly number[]): void {
    for (const index of indexes) folded.delete(index);
    unfoldedWidth += sum(indexes, (index) => widths[index]);
  }
  function showIfFitting(): readonly ShownColumn[] | null {
    // Most columns of a long run are folded, so folds are counted only once the others fit by themselves.
    if (unfoldedWidth > width) return null;
    const shown = listShown(model, folded, end);
    return sum(shown, getWidth) <= width ? shown : null;
  }
  fold(noise);
  const taken: (readonly number[])[] = [];
  let shown = showIfFitting();
  for (const next of order) {
    if (shown) break;
    const step = next.filter((index) => !folded.has(index));
    taken.push(step);
    fold(step);
    shown = showIfFitting();
  }
  if (!shown) return [];
  // A fold takes room itself, so a later step may have made an earlier one unnecessary.
  for (const step of taken.toReversed()) {
    unfold(step);
    const isFoldOfItsOwn = step.every((index) => !folded.has(index - 1) && !folded.has(index + 1));
    const fuller = isFoldOfItsOwn ? showIfFitting() : null;
    if (fuller) shown = fuller;
    else fold(step);
  }
  return shown;
}

/**
 * Returns groups of column indexes in the order in which they are hidden: first whole ballots of
 * minor importance, then single minor columns, and then the others by importance and age. The last
 * column is never hidden.
 */
function getFoldingOrder(columns: readonly Column[]): readonly (readonly number[])[] {
  const older = range(columns.length - 1);
  const singly = older.map((index) => [index]);
  const whole = groups(older, (index) => columns[index]?.group ?? index).map(
    ([, indexes]) => indexes,
  );
  const isAll = (indexes: readonly number[], importance: Column['importance']): boolean =>
    indexes.every((index) => columns[index]?.importance === importance);
  return [
    ...[...whole, ...singly].filter((indexes) => isAll(indexes, 'minor')),
    ...([undefined, 'kept', 'cited'] as const).flatMap((importance) =>
      singly.filter((indexes) => isAll(indexes, importance)),
    ),
    ...singly,
  ];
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
    const covered = columns.slice(Math.max(0, first), last + 1);
    const hidden = covered.flatMap(({ group }) =>
      group === undefined || inView.has(group) ? [] : group,
    );
    const count = new Set(hidden).size + (first < 0 ? earlierCount : 0);
    const place = first >= end ? 'later' : shown.length === 0 ? 'earlier' : 'more';
    const isWithinModel = first >= 0 && first < end;
    const describe = (): Fold =>
      (isWithinModel && describeAlike(covered)) || describeFold(count, place, model.unit);
    shown.push({
      first,
      last,
      fold: isFolded(first) ? describe() : null,
    });
    first = last + 1;
  }
  return shown;
}

/** Describes hidden columns by what they have in common, such as "3 failed tries". Null if they differ. */
function describeAlike(columns: readonly Column[]): Fold | null {
  const count = new Set(columns.map(({ group, key }) => group ?? key)).size;
  const describe = (...rows: string[]): Fold => ({ direction: -1, count, rows });
  if (columns.every(({ noise }) => noise === 'election'))
    return describe(`${count} other`, count === 1 ? 'election' : 'elections');
  if (columns.every(({ noise }) => noise === 'message')) return describe('late', 'messages');
  if (columns.every(({ hasFailed }) => hasFailed))
    return describe(`${count} failed`, count === 1 ? 'try' : 'tries');
  return null;
}

function describeFold(count: number, place: 'earlier' | 'more' | 'later', unit: string): Fold {
  const direction = place === 'later' ? 1 : -1;
  if (count === 0) return { direction, count, rows: [place, 'events'] };
  return { direction, count, rows: [`${count} ${place}`, count === 1 ? unit : `${unit}s`] };
}
