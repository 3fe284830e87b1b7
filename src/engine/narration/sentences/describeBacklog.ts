import { encodeOperation } from '#protocols/shared/kv/index';
import { formatAnswer } from '#protocols/shared/kv/ruleDescriptions';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run';
import { formatClerkCall } from '../../snapshot/keyValue';
import { countQueuedCalls, getQueueLength } from '../../snapshot/queuedCalls';

/** The caption of a routine request that has others queued behind it. Null if none is queued. */
export function describeBacklog({ world, facts }: Snapshot): string | null {
  const [client, otherClient] = world.clerks.filter((clerk) => getQueueLength(clerk) > 0);
  if (!client) return null;
  const queued = `${countQueuedCalls(world)} more queued`;
  if (otherClient) return `Each client sends one request at a time, with ${queued} in all.`;

  const name = formatAddress(client.address);
  const latest = facts.calls.findLast(({ clerk }) => clerk === client.address);
  if (!latest) return `${name} pauses before its first request, with ${queued}.`;
  const previous = facts.calls.findLast(
    ({ clerk, id }) => clerk === client.address && id === latest.id - 1,
  );
  const request = formatClerkCall(latest);
  if (previous?.op !== 'get')
    return `${name} sends one request at a time: now ${request}, with ${queued}.`;
  // The answer had no stop of its own, and the user has asked for it.
  const answer = formatAnswer(encodeOperation(previous), previous.result);
  return `${name}’s ${answer}. It then sends ${request}, with ${queued}.`;
}
