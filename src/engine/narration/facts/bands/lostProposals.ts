/*
 * Finds PMMC proposals that were lost. In PMMC, a replica picks a slot for a request and proposes
 * it to the leaders. If the proposal reaches no leader, it starts no round, so the timeline has to
 * show it separately.
 */

import { max } from 'd3-array';
import { getProtocol } from '#protocols/registry/protocols';
import {
  getMessageFateAt,
  type TracedMessage,
  type TracedRequest,
} from '../../../history/runTrace.ts';
import {
  getStanding,
  listBetween,
  type Position,
  sliceBetween,
} from '../../../history/traceQueries.ts';
import { getMessageSlot } from '../../../snapshot/messageTitles.ts';
import { listMessagesSentAt } from '../traceSelections.ts';

export interface LostProposal {
  readonly request: TracedRequest;
  readonly slot: number;
  /**
   * The ids of the messages involved: the client's original request to each replica, and the
   * replicas' proposals to the leader.
   */
  readonly messageIds: readonly number[];
  /** The event at which the last of the proposal's messages arrived or was lost. */
  readonly endedAt: number;
}

/**
 * Returns the PMMC proposals that reached no leader, after which the run moved on to another
 * request. A proposal that is simply retried is not listed.
 */
export function listLostProposals(position: Position, since: number): readonly LostProposal[] {
  const { trace, eventIndex, snapshot } = position;
  if (getProtocol(snapshot.protocol).commandRole !== 'replica') return [];
  const requests = listBetween(trace.requests, since, eventIndex);
  return requests.flatMap((request, index) => {
    const nextRequest = requests[index + 1];
    const attempt = sliceBetween(
      trace.attempts,
      ({ startedAt }) => startedAt,
      request.eventIndex,
      nextRequest?.eventIndex ?? eventIndex,
    ).find(({ slot }) => slot !== null);
    const hasMovedOn = attempt ? attempt.ownValue !== request.value : nextRequest !== undefined;
    return (hasMovedOn && findLostProposal(position, request)) || [];
  });
}

function findLostProposal(
  { trace, eventIndex }: Position,
  request: TracedRequest,
): LostProposal | null {
  const getFate = (one: TracedMessage) => getMessageFateAt(one, eventIndex);
  const copies = listMessagesSentAt(trace, request.eventIndex);
  const proposals = copies
    .filter((one) => getFate(one) === 'received')
    .flatMap((one) => listMessagesSentAt(trace, one.endEventIndex as number))
    .filter(({ message }) => message.kind === 'propose' && message.value === request.value)
    // A replica proposes to every server that could lead, but only one that does can act on it.
    .filter(
      ({ to, sentEventIndex }) => getStanding({ trace }, sentEventIndex).servers[to - 1]?.isLeader,
    );
  const messages = [...copies, ...proposals];
  const slot = proposals[0] ? getMessageSlot(proposals[0].message) : null;
  const isLost =
    messages.every((one) => getFate(one) !== 'underWay') &&
    proposals.every((one) => getFate(one) !== 'received');
  if (slot === null || !isLost) return null;
  const endedAt = max(messages, (one) => one.endEventIndex ?? one.sentEventIndex) as number;
  // A replica that also leads needs no message for its own proposal.
  const isAttempted = sliceBetween(
    trace.attempts,
    ({ startedAt }) => startedAt,
    request.eventIndex,
    endedAt,
  ).some(({ ownValue }) => ownValue === request.value);
  return isAttempted ? null : { request, slot, messageIds: messages.map(({ id }) => id), endedAt };
}
