import { getTimeoutRules } from '#protocols/registry/protocols';
import { type Address, formatAddress } from '#simulator/address';
import { getCutOffServers } from '../../../snapshot/obstacles.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { formatMs } from '../timeoutWords.ts';
import type { Sentence } from './names.ts';

/** The most events that are read to find who had the lease. */
const MAX_SCANNED = 1000;

interface LeaseChange {
  readonly server: Address;
  readonly eventIndex: number;
  readonly kind: 'gained' | 'ranOut';
}

/** The recent events at which a server got the lease or its own clock ended it, the latest first. */
function* listLeaseChanges({ records, eventIndex: last }: OutcomeScope): Generator<LeaseChange> {
  for (let eventIndex = last; eventIndex > Math.max(0, last - MAX_SCANNED); eventIndex--) {
    const { node: server, explanations = [] } = records.recordAt(eventIndex) ?? {};
    for (const { rule } of explanations) {
      if (server && rule === 'lease.hold') yield { server, eventIndex, kind: 'gained' };
      if (server && rule === 'lease.lapse') yield { server, eventIndex, kind: 'ranOut' };
    }
  }
}

/** Says that the lease of a holder that is cut off had run out before another server got one. */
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
