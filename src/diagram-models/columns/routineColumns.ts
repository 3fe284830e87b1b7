/* Beside a round, the columns show only what has led to it. The log has the requests that simply succeeded. */

import { decodeOperation } from '../../paxos/kv';
import { NO_OP } from '../../paxos/value';
import { findEpisodeStart } from '../../session/facts/episode';
import {
  getSlotHistory,
  type HistoryEntry,
  type HistorySource,
} from '../../session/facts/slotHistory';
import type { SlotEvent } from '../../session/history/slotTrace';
import type { Column, ColumnsModel } from '../../ui/diagrams/columns/model';

/** How far the columns beside a round look back. That is more than the arrows ever leave room for. */
export const ENTRIES_BESIDE_ROUND = 20;

/** Folding spares what the user did and what came of it. A client's request that simply succeeded is routine. */
export function getImportance(
  entry: HistoryEntry,
  entries: readonly HistoryEntry[],
): Column['importance'] {
  if (entry.kind === 'unfinished') {
    const hasEnded = Number.isFinite(entry.overtakenAt);
    return hasEnded && entry.proposal.value === NO_OP ? 'minor' : 'kept';
  }
  if (entry.kind !== 'decided') return 'kept';
  const isContested = entries.some(
    (other) => other.kind === 'unfinished' && other.proposal.slot === entry.slot,
  );
  const isRequest = decodeOperation(entry.value) !== null;
  return isRequest && !isContested && !entry.decisions[0]?.isConflict ? undefined : 'kept';
}

const isElection = (entry: HistoryEntry): boolean =>
  entry.kind === 'status' && entry.event.kind === 'lead';

type Drawn = Pick<ColumnsModel, 'columns' | 'stretches'>;

/** The column that left the holes which the round is about to fill. A hole's stretch is renewed whenever it shrinks. */
function findStartOfOpenHoles(stretches: Drawn['stretches']): number | undefined {
  const holes = stretches.filter(({ kind }) => kind === 'hole');
  let first = holes.find(({ to }) => to === null);
  for (const hole of holes.toReversed())
    if (hole.lane === first?.lane && hole.to === first.from) first = hole;
  return first?.from;
}

/**
 * Leaves out what precedes the episode's first notable column, unless a catch-up would lose its cause.
 * All later columns stay, because a gap would suggest that nothing happened there.
 */
export function omitPastColumns(
  { columns, stretches }: Drawn,
  entries: readonly HistoryEntry[],
  episodeStart: number,
): Drawn {
  const caughtUp = new Set(
    entries
      .flatMap((entry) => (entry.kind === 'catchUp' ? entry.decisions : []))
      .filter(({ eventIndex }) => eventIndex >= episodeStart)
      .map(({ slot }) => slot),
  );
  function isNeeded(column: Column, index: number): boolean {
    const { importance, footer, request, firstStep, slot = -1 } = column;
    if (caughtUp.has(slot)) return true;
    const isRoutine = !importance && !footer && !request;
    const boundsHole = stretches.some(
      ({ kind, from, to }) => kind === 'hole' && (from === index || to === index),
    );
    return firstStep >= episodeStart && (!isRoutine || boundsHole);
  }
  const first = columns.findIndex(isNeeded);
  if (first < 0) return { columns: [], stretches: [] };
  const kept = columns.slice(first);
  // An adopted vote says more about a hole than the decision that revealed it.
  const hasAdoption = kept.some(({ importance }) => importance === 'cited');
  const holeOpenedAt = hasAdoption ? undefined : findStartOfOpenHoles(stretches);
  return {
    columns: kept.map((column, index) =>
      first + index === holeOpenedAt ? { ...column, importance: 'cited' } : column,
    ),
    stretches: stretches
      .filter(({ to }) => to === null || to >= first)
      .map((one) => ({
        ...one,
        from: one.from < first ? -1 : one.from - first,
        to: one.to === null ? null : one.to - first,
      })),
  };
}

/** About how many columns will stand beside the round. A leader's short round leaves room for its election. */
export function countNotableEntries(source: HistorySource): number {
  const start = findEpisodeStart(source);
  const isLeftOut = ({ eventIndex }: SlotEvent): boolean => eventIndex < start;
  const { entries } = getSlotHistory(source, { minEntries: ENTRIES_BESIDE_ROUND, isLeftOut });
  const firstElection = entries.find(isElection);
  function isNotable(entry: HistoryEntry): boolean {
    const isRunning = entry.kind === 'unfinished' && entry.overtakenAt === Infinity;
    const isOpenRound = entry.kind === 'decided' && entry === entries.at(-1);
    return (
      !isRunning &&
      !isOpenRound &&
      entry !== firstElection &&
      getImportance(entry, entries) !== undefined
    );
  }
  return entries.filter(isNotable).length;
}
