import type { BranchView } from '#engine/history/branchManager';

/** One branch in the tree drawing. `from` and `to` are fractions of the longest branch. */
interface BranchLine {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly row: number;
  /** The parent's row; for the root branch, its own row. */
  readonly parentRow: number;
  readonly isCurrent: boolean;
}

/** Gives each branch its own row, spanning from its fork point to its end. */
export function layoutBranchTree(branches: readonly BranchView[]): readonly BranchLine[] {
  const longest = Math.max(1, ...branches.map(({ length }) => length));
  const rows = new Map(branches.map(({ id }, row) => [id, row]));
  return branches.map(({ id, parent, forkEventIndex, length, isCurrent }, row) => {
    const parentRow = parent === null ? row : (rows.get(parent) ?? row);
    return {
      id,
      from: forkEventIndex / longest,
      to: length / longest,
      row,
      parentRow,
      isCurrent,
    };
  });
}
