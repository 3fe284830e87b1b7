import type { ClerkCall } from '../../check/clerkCalls';
import { getNodeKvState } from '../../cluster/serverQueries';
import type { Condition, Scenario } from '../../scenario/format/types';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getLogProgress } from './logMarkers';

/** State that a lesson mentions but that neither the server cards nor the log show. */
export type StatusRowTopic = 'Done' | 'Min' | 'Max' | 'map' | 'call' | 'answers';

/** More servers or clerks do not fit below the log. */
const MAX_NODES = 3;

const partsOf = (condition: Condition = {}): readonly Condition[] => [
  condition,
  ...(condition.all ?? []).flatMap((part) => partsOf(part)),
];

/** The same for every slide of a lesson, so that the layout does not jump. */
export function getStatusRowTopics({ script, cluster }: Scenario): readonly StatusRowTopic[] {
  if (cluster.peers > MAX_NODES) return [];
  const claims = script.flatMap((step) => (step.verb === 'say' ? partsOf(step.arg.expect) : []));
  const topics: StatusRowTopic[] = [];
  if (claims.some(({ min }) => min)) topics.push('Done', 'Min');
  if (claims.some(({ max }) => max)) topics.push('Max');
  if (cluster.clerks > 0 && cluster.clerks <= MAX_NODES) topics.push('map', 'call');
  if (claims.some(({ violated }) => violated === 'KV-memory')) topics.push('answers');
  return topics;
}

/** The value for each server or clerk. */
export function getStatusRowValues(
  snapshot: Snapshot,
  topic: StatusRowTopic,
): readonly (readonly [Address, string])[] {
  const { world, facts } = snapshot;
  if (topic === 'call')
    return world.clerks.map(({ address }) => [
      address,
      outcomeOf(facts.calls.findLast(({ clerk }) => clerk === address)),
    ]);
  return world.nodes.map((node) => {
    const { done, firstKept, lastHeard } = getLogProgress(snapshot, node.address);
    const service = getNodeKvState(node);
    const map = service?.database.map((entry) => entry.join('=')).join(' ') || '–';
    const answers = `${service?.sessions.length ?? 0} kept`;
    // The MIT lab's Paxos library uses -1 for none.
    return [
      node.address,
      String({ Done: done, Min: firstKept, Max: lastHeard, map, answers }[topic] ?? -1),
    ];
  });
}

function outcomeOf(call: ClerkCall | undefined): string {
  if (!call) return '–';
  if (call.returnedAt === null) return call.id > 1 ? 'waits again' : 'waits';
  return call.op === 'get' ? `got ${(call.result ?? 'nothing') || '""'}` : 'done';
}
