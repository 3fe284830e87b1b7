/* Lists the changes that *Set up a log* may offer for a log that it cannot build. */

import { cross, range, sort } from 'd3-array';
import type { TypedCell } from '#engine/scenario/format/types';
import { formatList } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import { formatWrittenBallot, type WrittenBallot } from '../tables/ballots.ts';
import type { CellPlace, Column, WantedLog } from './log.ts';
import type { WrittenCell } from './spelling.ts';

type WrittenLog = WantedLog<WrittenBallot>;

/** A change to some cells of a log. */
export interface Change {
  readonly cells: readonly (CellPlace & { readonly cell: WrittenCell | null })[];
  /** The change as an instruction to the user, such as "empty the cell at S1, slot 2". */
  readonly action: string;
}

/** The value that the empty rows can hold in a slot, which makes that slot possible. */
export interface Filling {
  readonly column: number;
  readonly label: string;
}

export const withChange = (log: WrittenLog, { cells }: Change): WrittenLog => ({
  ...log,
  columns: cells.reduce(
    (columns, { column, server, cell }) =>
      columns.with(column, (columns[column] as Column<WrittenBallot>).with(server - 1, cell)),
    log.columns,
  ),
});

export function toTypedCell(cell: WrittenCell | null): TypedCell {
  if (!cell) return { text: '' };
  const text = cell.ballot ? `${cell.label}@${formatWrittenBallot(cell.ballot)}` : cell.label;
  // A space is the usual notation, but it leaves open which of two whole numbers is the ballot.
  return { text: cell.ballot?.server ? text.replace('@', ' ') : text, decided: cell.isDecided };
}

/** Lists the changes to one cell: those in the column `first` before the others, and smaller ones first. */
export function listCellChanges(
  { columns }: WrittenLog,
  first: number,
  nameSlot: (column: number) => string,
): readonly Change[] {
  const changes = columns.flatMap((cells, column) =>
    cells.flatMap((cell, i) =>
      listEdits(cell, cells).map((edit) => ({ ...edit, column, server: i + 1 })),
    ),
  );
  return sort(
    changes,
    ({ column }) => column !== first,
    ({ size }) => size,
  ).map(({ column, server, cell, action }) => ({
    cells: [{ column, server, cell }],
    action: `${action} ${formatAddress(server)}, ${nameSlot(column)}`,
  }));
}

interface Edit {
  readonly cell: WrittenCell | null;
  /** The start of an instruction, such as "empty the cell at". The cell's name completes it. */
  readonly action: string;
  /** How drastic the edit is. A smaller edit keeps more of what the user typed. */
  readonly size: number;
}

function listEdits(cell: WrittenCell | null, column: Column<WrittenBallot>): readonly Edit[] {
  if (!cell)
    return cross(new Set(column.flatMap((one) => one?.label ?? [])), [false, true]).map(
      ([label, isDecided]) => ({
        cell: { label, ballot: null, isDecided },
        action: `add ${label} as ${isDecided ? 'decided' : 'accepted'} at`,
        size: 3,
      }),
    );
  const { isDecided, ballot } = cell;
  const tick = `${isDecided ? 'untick' : 'tick'} “decided” at`;
  const withoutBallot = { ...cell, ballot: null };
  return [
    { cell: { ...cell, isDecided: !isDecided }, action: tick, size: Number(isDecided) },
    ...(ballot ? [{ cell: withoutBallot, action: 'remove the ballot at', size: 2 }] : []),
    { cell: null, action: 'empty the cell at', size: 4 },
  ];
}

/** Lists the ways to fill in empty rows: fewer rows first, and accepted cells before decided ones. */
export function listRowFillings(
  emptyRows: readonly Address[],
  fillings: readonly Filling[],
  nameSlot: (column: number) => string,
): readonly Change[] {
  return cross([false, true], range(1, emptyRows.length + 1)).map(([isDecided, count]) => {
    const servers = emptyRows.slice(0, count);
    const values = fillings.map(({ column, label }) => `${label} in ${nameSlot(column)}`);
    return {
      cells: cross(servers, fillings, (server, { column, label }) => ({
        server,
        column,
        cell: { label, ballot: null, isDecided },
      })),
      action: `add ${formatList(values)} as ${isDecided ? 'decided' : 'accepted'} at ${formatList(servers.map(formatAddress))}`,
    };
  });
}
