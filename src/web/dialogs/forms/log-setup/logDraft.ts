/* The contents of the *Set up a log* form, and the functions that edit them. */

import { range } from 'd3-array';
import type { CellPlace } from '#coursework/log-setup/log';
import type { PastedLog } from '#coursework/log-setup/paste/readPaste';
import { parseCell } from '#coursework/log-setup/spelling';
import { BADGE_STYLE_COUNT } from '#engine/narration/facts/valueBadges';
import type { Scenario } from '#engine/scenario/format/index';
import { LOG_GRID } from '#engine/scenario/format/limits';
import type { TypedCell, TypedLog } from '#engine/scenario/format/types';
import { allowsPrelude } from '#engine/scenario/prelude';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol, PROTOCOLS } from '#protocols/registry/protocols';
import { NO_OP } from '#protocols/shared/value';
import type { Address } from '#simulator/address';

export interface LogDraft extends Omit<TypedLog, 'successor'> {
  readonly protocol: ProtocolName;
  /**
   * The number of servers. `rows` may have more entries than this, so that choosing fewer servers
   * loses no text.
   */
  readonly size: number;
  readonly successor: Address | null;
  readonly refusedPaste?: RefusedPaste | null;
}

/** A paste that changed nothing, and the cell into which it was pasted. */
export interface RefusedPaste extends CellPlace {
  /** The text, which the user can edit. It is null if it is too long for that. */
  readonly text: string | null;
  readonly reason: string;
}

export const LOG_PROTOCOLS = PROTOCOLS.filter(({ name }) => allowsPrelude(name));
export const LEADER_PROTOCOL = LOG_PROTOCOLS.find(({ hasLeader }) => hasLeader)
  ?.name as ProtocolName;

const EMPTY_CELL: TypedCell = { text: '' };
const EMPTY_LOG: TypedLog = { rows: [], crashed: [] };

/**
 * Returns the smallest supported cluster size with at least this many servers, or undefined if
 * there is none.
 */
const findSize = (servers: number): number | undefined =>
  LOG_GRID.sizes.find((size) => size >= servers);

export function toDraft(
  protocol: ProtocolName,
  log = EMPTY_LOG,
  servers = log.rows.length,
): LogDraft {
  const size = findSize(servers) ?? LOG_GRID.sizes[0];
  return { ...log, protocol, size, successor: log.successor ?? null };
}

/**
 * Returns the initial contents of the *Set up a log* form. That is the log that was typed for this
 * run, or else an empty grid for a cluster like the run's.
 */
export function getFirstDraft({ cluster, prelude, playback }: Scenario): LogDraft {
  const protocol = allowsPrelude(cluster.protocol) ? cluster.protocol : LEADER_PROTOCOL;
  return toDraft(protocol, prelude && playback?.typedLog, cluster.peers);
}

export const getCell = ({ rows }: LogDraft, { server, column }: CellPlace): TypedCell =>
  rows[server - 1]?.[column] ?? EMPTY_CELL;

export function withCell(
  draft: LogDraft,
  { server, column }: CellPlace,
  cell: TypedCell,
): LogDraft {
  const rows = range(Math.max(server, draft.rows.length)).map((i) => draft.rows[i] ?? []);
  const row = range(LOG_GRID.slots).map((i) =>
    i === column ? cell : getCell(draft, { server, column: i }),
  );
  return { ...draft, rows: rows.with(server - 1, row) };
}

/** Writes a paste into the grid. The cells that it covers lose their ticks. */
export function withPaste(draft: LogDraft, { cells, isWhole, size }: PastedLog): LogDraft {
  return cells.reduce<LogDraft>((all, { text, ...place }) => withCell(all, place, { text }), {
    ...draft,
    ...(isWhole && EMPTY_LOG),
    size,
    refusedPaste: null,
  });
}

/**
 * Converts the form's draft to the log that the grid shows. It leaves out hidden rows and settings
 * that do not apply, such as a crashed server as the next leader.
 */
export function toTypedLog(draft: LogDraft): TypedLog {
  const { size, protocol, successor } = draft;
  const rows = range(size).map((i) => {
    const row = draft.rows[i] ?? [];
    return row.slice(0, 1 + row.findLastIndex(({ text }) => text !== ''));
  });
  const crashed = [...new Set(draft.crashed)].filter((server) => server <= size);
  const canTakeOver = successor !== null && successor <= size && !crashed.includes(successor);
  return { rows, crashed, ...(canTakeOver && getProtocol(protocol).hasLeader && { successor }) };
}

/** The state and colour with which a cell of the typed log is drawn. */
export interface CellLook {
  readonly state: 'empty' | 'unreadable' | 'accepted' | 'decided';
  /** Why the cell is unreadable. */
  readonly problem?: string;
  /**
   * The colour of the cell's value, for the `data-look` attribute: an index into the value colours,
   * or `none` for a no-op.
   */
  readonly colour?: number | 'none';
}

/**
 * Returns the state and colour of each cell, indexed by column and then by server. Colours are
 * assigned to values slot by slot, in the same order as they will be in the run.
 */
export function getCellLooks(draft: LogDraft): readonly (readonly CellLook[])[] {
  const labels: string[] = [];
  return range(LOG_GRID.slots).map((column) =>
    range(1, draft.size + 1).map((server): CellLook => {
      const cell = parseCell(getCell(draft, { server, column }), draft.size);
      if (cell === null) return { state: 'empty' };
      if (typeof cell === 'string') return { state: 'unreadable', problem: cell };
      const state = cell.isDecided ? 'decided' : 'accepted';
      if (cell.label === NO_OP) return { state, colour: 'none' };
      if (!labels.includes(cell.label)) labels.push(cell.label);
      return { state, colour: labels.indexOf(cell.label) % BADGE_STYLE_COUNT };
    }),
  );
}
