/*
 * Ranks the columns of the *Instances* view, to decide which are hidden first when space is short.
 * The columns that show the user's actions and their effects are hidden last.
 */

import type { DecisionEvent } from '#engine/history/slotTrace';
import { findLagOf } from '#engine/narration/facts/slots/catchUps';
import type {
  CatchUpEntry,
  DecidedEntry,
  HistoryEntry,
  StatusEntry,
} from '#engine/narration/facts/slots/slotHistory';
import { decodeOperation } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';
import type { Column } from '../../types/columns.ts';
import { isProposedAgain } from './catchUpColumn.ts';
import type { ColumnSource } from './columnParts.ts';

type Rank = Pick<Column, 'importance' | 'noise'>;

/**
 * The rank of a column without special importance. When space is short, such columns are hidden
 * oldest first.
 */
const ORDINARY: Rank = { importance: undefined };
const KEPT: Rank = { importance: 'kept' };

export function rankEntry(
  source: ColumnSource,
  entry: HistoryEntry,
  entries: readonly HistoryEntry[],
): Rank {
  switch (entry.kind) {
    case 'decided':
      return isRoutineRequest(entry, entries) ? ORDINARY : KEPT;
    case 'unfinished': {
      const isEndedNoOp = Number.isFinite(entry.overtakenAt) && entry.proposal.value === NO_OP;
      return isEndedNoOp ? { importance: 'minor' } : KEPT;
    }
    case 'catchUp':
      // Without a late decision's column, its server would seem to lack the slot.
      return isMerelyLate(source, entry) ? ORDINARY : KEPT;
    case 'status':
      return entry.event.kind === 'lead' ? rankElection(entry, entries) : KEPT;
    case 'refused':
      return KEPT;
  }
}

/**
 * Whether this decided slot holds a client's request that simply succeeded, with no rival and no
 * hole to wait for.
 */
function isRoutineRequest(
  { slot, value, decisions }: DecidedEntry,
  entries: readonly HistoryEntry[],
): boolean {
  const isContested = entries.some(
    (other) => other.kind === 'unfinished' && other.proposal.slot === slot,
  );
  const waitsForNoOp = entries.some(
    (other) =>
      other.kind === 'decided' &&
      other.value === NO_OP &&
      other.slot === slot - 1 &&
      (other.decisions[0] as DecisionEvent).eventIndex > (decisions[0] as DecisionEvent).eventIndex,
  );
  const isRequest = decodeOperation(value) !== null;
  return isRequest && !isContested && !waitsForNoOp && !decisions[0]?.isConflict;
}

/**
 * Whether the servers in this catch-up entry were never behind. Their decisions then have a
 * separate column only because another event came in between.
 */
const isMerelyLate = (source: ColumnSource, entry: CatchUpEntry): boolean =>
  entry.lostValue === undefined &&
  !isProposedAgain(source, entry) &&
  entry.decisions.every((one) => findLagOf(source.trace, one) === null);

/**
 * Ranks an election's column for hiding when space is short. The latest takeover is kept. An
 * election that the next one replaces at once changed nothing, so it is hidden first.
 */
function rankElection(entry: StatusEntry, entries: readonly HistoryEntry[]): Rank {
  const isElection = (one: HistoryEntry | undefined): boolean =>
    one?.kind === 'status' && one.event.kind === 'lead';
  const index = entries.indexOf(entry);
  if (isElection(entries[index + 1])) return { importance: 'minor', noise: 'election' };
  const isTakeover = index > 0;
  return isTakeover && entry === entries.findLast(isElection) ? KEPT : ORDINARY;
}
