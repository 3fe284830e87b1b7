import { getTimeoutRules } from '#protocols/registry/protocols';
import { type Address, formatAddress } from '#simulator/address';
import { getCutOffServers } from '../../../snapshot/obstacles.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { formatMs } from '../timeoutWords.ts';
import type { Sentence } from './names.ts';

/** The maximum number of events that are searched to find which server had the lease. */
const MAX_SCANNED = 1000;

interface LeaseChange {
  readonly server: Address;
  readonly eventIndex: number;
  readonly kind: 'gained' | 'ranOut';
}

/**
 * Yields the recent events at which a server gained the lease, or at which its lease expired by its
 * own clock, starting with the latest.
 */
function* listLeaseChanges({ records, eventIndex: last }: OutcomeScope): Generator<LeaseChange> {
  for (let eventIndex = last; eventIndex > Math.max(0, last - MAX_SCANNED); eventIndex--) {
    const { node: server, explanations = [] } = records.recordAt(eventIndex) ?? {};
    for (const { rule } of explanations) {
      if (server && rule === 'lease.hold') yield { server, eventIndex, kind: 'gained' };
      if (server && rule === 'lease.lapse') yield { server, eventIndex, kind: 'ranOut' };
    }
  }
}

/**
 * Returns the closing-caption sentence saying that a partitioned server's lease had expired before
 * another server gained one.
 */
export function describeLeaseEnd(scope: OutcomeScope): Sentence {
  const { run, snapshot, since } = scope;
  const { protocol, world } = snapshot;
  const leaseMs = getTimeoutRules(protocol).getLeaseMs?.(world.timerMs);
  const hasLeases = run.scenario.cluster.improvements.includes('lease');
  if (!leaseMs || !hasLeases || world.cuts.length === 0) return null;
  const [next, old] = listLeaseChanges(scope);
  if (next?.kind !== 'gained' || next.eventIndex < since || old?.kind !== 'ranOut') return null;
  if (old.server === next.server || getCutOffServers(snapshot, [old.server]).length === 0)
    return null;
  return cite(
    `${formatAddress(old.server)}’s lease of ${formatMs(leaseMs)} had run out before ${formatAddress(next.server)} got one`,
    { server: old.server },
  );
}
