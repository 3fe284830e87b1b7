/**
 * A small abstract model whose states are rows of unsigned 32-bit integers, of any length. Used for
 * the models with published state counts in `oracles.slow.test.ts`.
 */
export interface RowModel {
  initial(): readonly RowIds[];
  /** Emits every successor, once for each transition that leads to it. */
  expand(row: RowIds, emit: (next: RowIds) => void): void;
  /** Symmetry reduction: returns the representative of all rows that differ only by renaming. */
  canonical?(row: RowIds): RowIds;
  /** The violated property, or null. */
  broken?(row: RowIds): string | null;
}

export type RowIds = readonly number[];
