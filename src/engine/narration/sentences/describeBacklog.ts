import { encodeOperation } from '#protocols/shared/kv/index';
import { formatAnswer } from '#protocols/shared/kv/ruleDescriptions';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { nameValue } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { countRequests } from '../../history/traceQueries.ts';
import { countQueuedCalls, getQueueLength } from '../../snapshot/queuedCalls.ts';
import type { RunSource } from '../facts/recentEvents.ts';

/**
 * Returns the caption for a request while clients have more requests queued, or null if none are
 * queued. For a client's first request, the caption explains the queue. For a later request, it
 * gives the answer to the previous one.
 */
export function describeBacklog(source: RunSource): PhraseOrString | null {
  const { world, facts } = source.snapshot;
  const [client, otherClient] = world.clerks.filter((clerk) => getQueueLength(clerk) > 0);
  if (!client) return null;
  const queued = `${countQueuedCalls(world)} more queued${otherClient ? ' in all' : ''}`;
  const turn = describeTurn(source);
  if (turn) return phrase`${turn}, with ${queued}.`;
  if (otherClient) return `Each client sends one request at a time, with ${queued}.`;

  const name = formatAddress(client.address);
  const latest = facts.calls.findLast(({ clerk }) => clerk === client.address);
  return latest
    ? phrase`${name} sends one request at a time: now ${nameValue(encodeOperation(latest))}, with ${queued}.`
    : `${name} pauses before its first request, with ${queued}.`;
}

/**
 * Returns text saying that a client got its answer and now sends its next request. Returns null
 * unless that request has waited in a queue.
 */
function describeTurn({ trace, records, eventIndex, snapshot }: RunSource): PhraseOrString | null {
  const request = trace.requests[countRequests(trace, eventIndex) - 1];
  if (!request?.call || records.eventAt(request.eventIndex)?.type === 'call') return null;
  const { clerk, id } = request.call;
  const previous = snapshot.facts.calls.findLast((one) => one.clerk === clerk && one.id === id - 1);
  if (!previous) return null;
  const hasBug = (snapshot.world.broken ?? []).length > 0;
  const answer = formatAnswer(encodeOperation(previous), previous.result, { hasBug });
  return phrase`${formatAddress(clerk)}’s ${answer}. ${formatAddress(clerk)} sends ${nameValue(request.value)}`;
}
