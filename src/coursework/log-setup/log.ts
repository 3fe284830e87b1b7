import type { ClusterWorld } from '#protocols/api/world';
import { getServerDataAt, getSlotState } from '#protocols/registry/serverQueries';
import { type Ballot, isSameBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import { getLogEntryLabel } from '#protocols/shared/valueLabels';
import type { Address } from '#simulator/address';

/** What one server holds in one slot. */
export interface Cell<B = Ballot> {
  /** The value as the log shows it, such as `a=1`. */
  readonly label: string;
  /**
   * The ballot in which the server last accepted the value. If it is null, the search for a run may
   * choose any ballot.
   */
  readonly ballot: B | null;
  readonly isDecided: boolean;
}

/** One slot, with a cell for each server. Null is an empty cell. */
export type Column<B = Ballot> = readonly (Cell<B> | null)[];

/** The log and cluster state with which the user wants a run to begin. */
export interface WantedLog<B = Ballot> {
  /** One column of cells for each slot, starting with the protocol's first slot. */
  readonly columns: readonly Column<B>[];
  readonly crashed: readonly Address[];
  /**
   * In a protocol with a leader, the server that times out first and so takes over. If it is null,
   * the last leader continues.
   */
  readonly successor: Address | null;
}

/** The ballots that a log's cells name, slot by slot. */
export const listBallots = <B>({ columns }: WantedLog<B>): B[] =>
  columns.flat().flatMap((cell) => (cell?.ballot ? [cell.ballot] : []));

/** Returns the log with each ballot replaced. */
export const mapBallots = <A, B>(log: WantedLog<A>, replace: (ballot: A) => B): WantedLog<B> => ({
  ...log,
  columns: log.columns.map((cells) =>
    cells.map((cell) => cell && { ...cell, ballot: cell.ballot ? replace(cell.ballot) : null }),
  ),
});

/** The position of a cell in the grid. Columns count from 0 under every protocol. */
export interface CellPlace {
  readonly column: number;
  readonly server: Address;
}

export const getLabel = (value: Value): string => getLogEntryLabel(value).text;

/** What a server holds in a slot, in memory or, if it has crashed, on its disk. */
export function readCell(world: ClusterWorld, server: Address, slot: number): Cell | null {
  const { decided = null, vote } = getSlotState(getServerDataAt(world, server), slot) ?? {};
  const value = decided ?? vote?.value;
  if (value === undefined) return null;
  const ballot = vote?.value === value ? vote.ballot : null;
  return { label: getLabel(value), ballot, isDecided: decided !== null };
}

export const matchesCell = (held: Cell | null, wanted: Cell | null): boolean =>
  held?.label === wanted?.label &&
  held?.isDecided === wanted?.isDecided &&
  (!wanted?.ballot || isSameBallot(wanted.ballot, held?.ballot ?? null));
