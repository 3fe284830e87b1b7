import { getProtocol } from '#protocols/registry/protocols';
import { formatServers } from '#protocols/shared/ruleText';
import { isLinkCut } from '#simulator/links';
import { listConnected } from '../../../snapshot/connectedServers.ts';
import { canCall } from '../../../snapshot/obstacles.ts';
import { lookAhead } from '../../../snapshot/requestOutlook.ts';
import { cite } from '../../facts/evidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import type { Sentence } from './names.ts';

/** A slot that is never decided, so that a look-ahead for it runs to its end. */
const UNUSED_SLOT = Number.MAX_SAFE_INTEGER;

/**
 * Says that servers go on deposing each other, after simulating the run's future. That happens
 * when each of them reaches a majority, but not the other, whose heartbeats it therefore misses.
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
