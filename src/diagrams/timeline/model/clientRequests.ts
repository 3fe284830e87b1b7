import type { Evidence } from '../../../narration/facts/evidence';
import { getValueBadge } from '../../../narration/facts/valueBadges';
import { encodeOperation } from '../../../paxos/kv/operation';
import type { ClerkCall } from '../../../protocol-api/clerkCalls';
import { formatAddress } from '../../../sim/address';
import type { ClientRequest } from '../columns/types';
import type { Label, LabelPart } from '../types';
import type { TimelineSource } from './buildTimelineModel';

/** The store shows a longer result. */
const MAX_RESULT_LENGTH = 8;

/** What each client has last asked for, and whether it has its answer. Undefined before the first request. */
export function listClientRequests(
  source: TimelineSource,
  { citations }: Evidence,
): readonly ClientRequest[] | undefined {
  const { snapshot, scenario, trace } = source;
  const { clerks } = snapshot.world;
  if (snapshot.facts.calls.length === 0) return undefined;
  const cited = citations.flatMap(({ ids }) => ids.flatMap((id) => trace.messages[id - 1] ?? []));
  return clerks.flatMap(({ address }) => {
    const call = snapshot.facts.calls.findLast(({ clerk }) => clerk === address);
    if (!call) return [];
    const { text, styleIndex } = getValueBadge(scenario, encodeOperation(call));
    const isCited = cited.some(({ from, to }) => from === address || to === address);
    const label: Label = [
      { text: formatAddress(address), tone: 'strong' },
      { kind: 'value', text, styleIndex },
      { ...describeStatus(source, call), tone: isCited ? 'strong' : 'plain' },
    ];
    return { label, isCited };
  });
}

function describeStatus({ snapshot }: TimelineSource, call: ClerkCall): LabelPart {
  const { op, result, returnedAt, tries, clerk, id } = call;
  if (returnedAt !== null) {
    const showsResult = op === 'get' && result !== null && result.length <= MAX_RESULT_LENGTH;
    return showsResult
      ? { text: `answered “${result}”`, narrowText: `“${result}”` }
      : { text: 'answered', narrowText: 'ok' };
  }
  const isReplyInFlight = snapshot.world.wires.some(
    ({ to, message }) => to === clerk && message.kind === 'reply' && message.id === id,
  );
  if (isReplyInFlight) return { text: 'reply in flight', narrowText: 'reply' };
  const hasRetried = tries.some(({ at }) => at !== tries[0]?.at);
  return { text: hasRetried ? 'retries' : 'waiting' };
}
