import type { ClusterEvent } from '#protocols/api/world';
import { type Address, formatAddress } from '#simulator/address';
import { ImpossibleEvent } from '#simulator/events';
import { createRun, type Snapshot } from '../run.ts';
import type { ExploreRequest, SearchResult } from './types.ts';

/**
 * Returns the acceptor and lease holder involved if a counterexample depends on a faulty clock. The
 * search fires timers in any order, but a lease assumes that its holder's timer runs out before an
 * acceptor's. The run is replayed without bugs: if two replicas still end up holding the lease, an
 * acceptor's grant to one of them expired too early.
 */
export function findEarlyExpiry(
  { scenario, snapshot }: ExploreRequest,
  events: readonly ClusterEvent[],
): SearchResult['earlyExpiry'] {
  if (!scenario.cluster.improvements.includes('lease')) return undefined;
  const run = createRun(scenario, { lenient: true });
  const { broken: _broken, ...world } = snapshot.world;
  let current: Snapshot = { ...snapshot, world, violations: [] };
  const expiries: { acceptor: Address; holder: Address }[] = [];
  try {
    for (const event of events) {
      const { state, record } = run.step(current, event);
      current = state;
      const expiry = record.explanations.find(({ rule }) => rule === 'lease.expire');
      if (expiry && record.node !== null)
        expiries.push({ acceptor: record.node, holder: expiry.because.holder as Address });
      const violation = state.violations.find(({ property }) => property === 'PM-one-lease');
      if (!violation) continue;
      const holders = violation.because.holders as readonly Address[];
      const early = expiries.findLast(({ holder }) => holders.includes(holder));
      return (
        early && { acceptor: formatAddress(early.acceptor), holder: formatAddress(early.holder) }
      );
    }
  } catch (error) {
    // The correct protocol cannot take these steps, so a bug is the cause.
    if (!(error instanceof ImpossibleEvent)) throw error;
  }
  return undefined;
}
