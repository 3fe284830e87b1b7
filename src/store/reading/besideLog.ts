import type { Address } from '../../base/address';
import type { CallFact } from '../../check/calls';
import { serviceLeft } from '../../cluster/reading';
import type { Condition, Scenario } from '../../scenarios/format/types';
import type { Moment } from '../../scenarios/run';
import { reachOf } from './logMarkers';

/** What a story may tell of, and neither a server's card nor its log shows. */
export type Topic = 'Done' | 'Min' | 'Max' | 'map' | 'call' | 'answers';

/** More servers or clerks have no room under the log. */
const MOST = 3;

const partsOf = (condition: Condition = {}): readonly Condition[] => [
  condition,
  ...(condition.all ?? []).flatMap((part) => partsOf(part)),
];

/** The same from its first beat to its last, so that nothing jumps. */
export function topicsOf({ script, cluster }: Scenario): readonly Topic[] {
  if (cluster.peers > MOST) return [];
  const claims = script.flatMap((step) => (step.verb === 'say' ? partsOf(step.arg.expect) : []));
  const topics: Topic[] = [];
  if (claims.some(({ min }) => min)) topics.push('Done', 'Min');
  if (claims.some(({ max }) => max)) topics.push('Max');
  if (cluster.clerks > 0 && cluster.clerks <= MOST) topics.push('map', 'call');
  if (claims.some(({ violated }) => violated === 'KV-memory')) topics.push('answers');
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
    const service = serviceLeft(node);
    const map = service?.database.map((entry) => entry.join('=')).join(' ') || '–';
    const answers = `${service?.sessions.length ?? 0} kept`;
    // The lab's library says -1 for none.
    return [
      node.address,
      String({ Done: done, Min: firstKept, Max: lastHeard, map, answers }[topic] ?? -1),
    ];
  });
}

function outcomeOf(call: CallFact | undefined): string {
  if (!call) return '–';
  if (call.returnedAt === null) return call.id > 1 ? 'waits again' : 'waits';
  return call.op === 'get' ? `got ${(call.result ?? 'nothing') || '""'}` : 'done';
}
