import type { HistoryEntry } from '../../../../narration/facts/slotHistory';
import { decodeOperation } from '../../../../paxos/kv';
import { NO_OP } from '../../../../paxos/value';
import type { Column } from '../../types/columns';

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
