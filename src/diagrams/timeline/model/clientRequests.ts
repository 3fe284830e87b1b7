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

/** The latest request of each client that the caption cites, or that is still retrying. */
export function listClientRequests(
  source: TimelineSource,
  { citations }: Evidence,
): readonly ClientRequest[] {
  const { snapshot, scenario, trace } = source;
  const { clerks } = snapshot.world;
  const cited = citations.flatMap(({ ids }) => ids.flatMap((id) => trace.messages[id - 1] ?? []));
  return clerks.flatMap(({ address }) => {
    const call = snapshot.facts.calls.findLast(({ clerk }) => clerk === address);
    if (!call) return [];
    const { text, styleIndex } = getValueBadge(scenario, encodeOperation(call));
    const isCited = cited.some(({ from, to }) => from === address || to === address);
    const isRetrying = call.returnedAt === null && hasRetried(call);
    if (!isCited && !isRetrying) return [];
    const label: Label = [
      { text: formatAddress(address), tone: 'strong' },
      { kind: 'value', text, styleIndex },
      { ...describeStatus(source, call), tone: isCited ? 'strong' : 'plain' },
    ];
    return { label, isCited };
  });
}

const hasRetried = ({ tries }: ClerkCall): boolean => tries.some(({ at }) => at !== tries[0]?.at);

function describeStatus({ snapshot }: TimelineSource, call: ClerkCall): LabelPart {
  const { op, result, returnedAt, clerk, id } = call;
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
  return { text: hasRetried(call) ? 'retries' : 'waiting' };
}
