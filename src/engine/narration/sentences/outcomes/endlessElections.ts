import { getProtocol } from '#protocols/registry/protocols';
import { formatServers } from '#protocols/shared/ruleText';
import { isLinkCut } from '#simulator/links';
import { listConnected } from '../../../snapshot/connectedServers.ts';
import { canCall } from '../../../snapshot/obstacles.ts';
import { lookAhead } from '../../../snapshot/requestOutlook.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import type { Sentence } from './names.ts';

/**
 * A slot that is never decided. Simulating ahead until this slot is decided therefore runs for as
 * long as the simulation allows.
 */
const UNUSED_SLOT = Number.MAX_SAFE_INTEGER;

/**
 * Returns the closing-caption sentence saying that servers keep deposing each other, if a
 * simulation of the run's future shows that. It happens when two servers each reach a majority but
 * not each other, so that each misses the other's heartbeats.
 */
export function describeEndlessElections({ run, snapshot, hasBug }: OutcomeScope): Sentence {
  const { world, protocol } = snapshot;
  if (!getProtocol(protocol).hasLeader) return null;
  const connected = listConnected(snapshot);
  const hasGap = connected.some((from) => connected.some((to) => !canCall(world, from, to)));
  if (!hasGap) return null;
  const { leaders, candidates } = lookAhead(run, snapshot, { slot: UNUSED_SLOT });
  const rivals = leaders.filter((one) => candidates.includes(one));
  if (rivals.length < 2) return null;
  const areApart = rivals.every((from) =>
    rivals.every((to) => to === from || isLinkCut(world.cuts, from, to)),
  );
  const cause = areApart && !hasBug ? ' cannot hear each other, so they' : '';
  return cite(`${formatServers(rivals)}${cause} keep taking the lead in turn`, {});
}
