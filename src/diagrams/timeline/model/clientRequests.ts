import { getValueBadge } from '../../../narration/facts/valueBadges';
import { encodeOperation } from '../../../paxos/kv/operation';
import type { ClerkCall } from '../../../protocol-api/clerkCalls';
import { listSentBetween } from '../../../run/history/traceQueries';
import { formatAddress } from '../../../sim/address';
import type { Label, TimelineModel } from '../types';
import type { TimelineSource } from './buildTimelineModel';

/** Bounds the search for the answer to a request of long ago. */
const MAX_MESSAGES = 2000;
/** The store shows a longer result. */
const MAX_RESULT_LENGTH = 8;

/** Adds what each client has last asked for, and whether it has its answer. */
export function withClientRequests(
  model: TimelineModel,
  { snapshot, scenario, trace, eventIndex }: TimelineSource,
): TimelineModel {
  const clientRequests = snapshot.world.clerks.flatMap(({ address }) => {
    const call = snapshot.facts.calls.findLast(({ clerk }) => clerk === address);
    if (!call) return [];
    const { text, styleIndex } = getValueBadge(scenario, encodeOperation(call));
    const label: Label = [{ text: 'request' }, { kind: 'value', text, styleIndex }];
    const status: Label = [{ text: describeStatus(call) }];
    const sent = trace.requests.findLast(
      (request) => request.eventIndex <= eventIndex && request.call?.clerk === address,
    );
    const sentStep = sent?.eventIndex ?? 0;
    const answer = listSentBetween(trace, sentStep, eventIndex, MAX_MESSAGES).find(
      ({ to, endedAt }) => to === address && endedAt !== null && endedAt === call.returnedAt,
    );
    const lane = { id: address, name: formatAddress(address), isClient: true };
    return { lane, label, sentStep, answerStep: answer?.endEventIndex ?? null, status };
  });
  return { ...model, clientRequests };
}

function describeStatus({ op, result, returnedAt }: ClerkCall): string {
  if (returnedAt === null) return 'waiting';
  const showsResult = op === 'get' && result !== null && result.length <= MAX_RESULT_LENGTH;
  return showsResult ? `answered “${result}”` : 'answered';
}
