import type { Address } from '../../base/address';
import type { CallFact } from '../../check/calls';
import { serviceLeft } from '../../cluster/reading';
import type { Condition, Scenario } from '../../scenarios/format/types';
import type { Moment } from '../../scenarios/run';
import { reachOf } from './logMarkers';

/** What a story may tell of, and neither a server's card nor its log shows. */
export type Topic = 'Done' | 'Min' | 'Max' | 'map' | 'call';

/** More servers or clerks have no room under the log. */
const MOST = 3;

const claims = (condition: Condition | undefined, about: 'min' | 'max'): boolean =>
  condition?.[about] !== undefined || (condition?.all ?? []).some((part) => claims(part, about));

/** The same from its first beat to its last, so that nothing jumps. */
export function topicsOf({ script, cluster }: Scenario): readonly Topic[] {
  if (cluster.peers > MOST) return [];
  const isClaimed = (about: 'min' | 'max') =>
    script.some((step) => step.verb === 'say' && claims(step.arg.expect, about));
  const topics: Topic[] = [];
  if (isClaimed('min')) topics.push('Done', 'Min');
  if (isClaimed('max')) topics.push('Max');
  if (cluster.clerks > 0 && cluster.clerks <= MOST) topics.push('map', 'call');
  return topics;
}

/** How it stands with a topic at each server, or at each clerk. */
export function readTopic(moment: Moment, topic: Topic): readonly (readonly [Address, string])[] {
  const { world, facts } = moment;
  if (topic === 'call')
    return world.clerks.map(({ address }) => [
      address,
      outcomeOf(facts.calls.findLast(({ clerk }) => clerk === address)),
    ]);
  return world.nodes.map((node) => {
    const { done, firstKept, lastHeard } = reachOf(moment, node.address);
    const map =
      serviceLeft(node)
        ?.database.map((entry) => entry.join('='))
        .join(' ') || '–';
    // The lab's library says -1 for none.
    return [node.address, String({ Done: done, Min: firstKept, Max: lastHeard, map }[topic] ?? -1)];
  });
}

function outcomeOf(call: CallFact | undefined): string {
  if (!call) return '–';
  if (call.returnedAt === null) return 'waits';
  return call.op === 'get' ? `got ${call.result || 'nothing'}` : 'done';
}
