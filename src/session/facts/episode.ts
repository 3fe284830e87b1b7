/*
 * An episode is the latest request together with whatever led to it or to the recovery after it.
 * The rest of the run is over, and the timeline's Messages lets it go.
 */

import { max } from 'd3-array';
import { getMessageFateAt, type TracedRequest } from '../history/runTrace';
import {
  countSlotEvents,
  isPresent,
  type ServerStanding,
  type SlotEvent,
} from '../history/slotTrace';
import { getCutOffByPartition } from '../snapshot/cutOff';
import { countRequests } from './openRound';
import type { HistorySource } from './slotHistory';

/** These bound the work in a run of any length. */
const MAX_REQUESTS = 24;
const MAX_SLOT_EVENTS = 100;

/** So many slots beside their leader's election show that one phase 1 serves them all. */
const SLOTS_WITH_ELECTION = 3;

/** The first event of the episode that ends at the cursor. */
export function findEpisodeStart(source: HistorySource): number {
  const { trace, eventIndex } = source;
  const count = countRequests(trace, eventIndex);
  const requests = trace.requests.slice(Math.max(0, count - MAX_REQUESTS), count);
  const first = requests.findLast(
    (request) =>
      startsAfresh(source, request) &&
      !followsTakeover(source, request) &&
      !isInEndedOutage(source, request) &&
      !followsLostReply(source, request),
  );
  if (!first) return 0;
  return Math.min(first.eventIndex, findRecentElection(source, first), findUnnamedFault(source));
}

/**
 * Whether the latest request has met unfinished work, or has been followed by a round of another
 * server or in another slot. Once that is true, it stays true until the next request.
 */
export function hasSeveralRounds(source: HistorySource): boolean {
  const { trace, eventIndex } = source;
  const request = trace.requests[countRequests(trace, eventIndex) - 1];
  // In a workload, requests overlap and cease to all the time.
  if (!request || request.isInWorkload) return false;
  const start = countSlotEvents(trace.slotEvents, request.eventIndex - 1);
  const end = Math.min(start + MAX_SLOT_EVENTS, countSlotEvents(trace.slotEvents, eventIndex));
  const rounds = trace.slotEvents
    .slice(start, end)
    .flatMap((event) => (event.kind === 'proposal' ? `${event.server} ${event.slot}` : []));
  return new Set(rounds).size > 1 || !startsAfresh(source, request);
}

function listEventsBefore({ trace }: HistorySource, request: TracedRequest): readonly SlotEvent[] {
  const end = countSlotEvents(trace.slotEvents, request.eventIndex - 1);
  return trace.slotEvents.slice(Math.max(0, end - MAX_SLOT_EVENTS), end);
}

const findActionBefore = ({ trace }: HistorySource, request: TracedRequest): number =>
  trace.actions.findLast((at) => at < request.eventIndex) ?? 0;

const getHighestProposed = (events: readonly SlotEvent[]): number =>
  max(events, (event) => (event.kind === 'proposal' ? event.slot : undefined)) ?? -Infinity;

/** Whether a client made this request with nothing left to finish, fill or catch up on. */
function startsAfresh(source: HistorySource, request: TracedRequest): boolean {
  const events = listEventsBefore(source, request);
  const servers = events.at(-1)?.after.servers.filter(isPresent) ?? [];
  const actedAt = findActionBefore(source, request);
  const highest = getHighestProposed(events);
  // Followers always learn the latest decision late, so only a slot from before a fault or repair counts as missed.
  const disturbed = getHighestProposed(events.filter(({ eventIndex }) => eventIndex <= actedAt));
  const hasOpenSlot = servers.every(({ lastDecided }) => lastDecided < highest);
  const hasLaggard = servers.some(({ holes, lastDecided }) => holes || lastDecided < disturbed);
  return request.call !== undefined && !hasOpenSlot && !hasLaggard;
}

/** Whether this is the first request of a leader that a fault has brought in. */
function followsTakeover(source: HistorySource, request: TracedRequest): boolean {
  const actedAt = findActionBefore(source, request);
  const news = listEventsBefore(source, request).findLast(
    (event) => event.kind === 'lead' || (event.kind === 'decision' && event.isFirst),
  );
  return news?.kind === 'lead' && actedAt > 0 && actedAt < news.eventIndex;
}

/** Whether a server that was absent at this request has come back, so that its recovery needs the outage. */
function isInEndedOutage({ trace, eventIndex }: HistorySource, request: TracedRequest): boolean {
  const getServersAt = (at: number): readonly ServerStanding[] =>
    trace.slotEvents[countSlotEvents(trace.slotEvents, at) - 1]?.after.servers ?? [];
  const wasPresent = getServersAt(request.eventIndex).map(isPresent);
  return trace.actions
    .filter((at) => at > request.eventIndex && at <= eventIndex)
    .some((at) => getServersAt(at).some((server, i) => isPresent(server) && !wasPresent[i]));
}

/** The run's first election, if it has led straight to this request. Otherwise infinite. */
function findRecentElection(source: HistorySource, request: TracedRequest): number {
  const events = listEventsBefore(source, request);
  const election = events.findLast(({ kind }) => kind === 'lead');
  const isEarly = (events.at(-1)?.after.decidedCount ?? 0) < SLOTS_WITH_ELECTION;
  const isUndisturbed = findActionBefore(source, request) === 0;
  return election && isEarly && isUndisturbed ? election.eventIndex : Infinity;
}

/** A retry leaves nothing in the log, and the next request is what shows that it was applied only once. */
function followsLostReply({ trace }: HistorySource, request: TracedRequest): boolean {
  const previous = trace.requests[countRequests(trace, request.eventIndex - 1) - 1];
  if (previous?.messageId === undefined) return false;
  return trace.messages
    .slice(previous.messageId, request.messageId)
    .some(
      (one) =>
        one.message.kind === 'reply' && getMessageFateAt(one, request.eventIndex) === 'dropped',
    );
}

/** A deaf server and a single cut link have no word on a lane, so they need their column while they last. */
function findUnnamedFault({ trace, eventIndex, snapshot }: HistorySource): number {
  const { cuts, nodes } = snapshot.world;
  const cutCount = getCutOffByPartition(snapshot).length === 0 ? cuts.length : 0;
  const faultCount = cutCount + nodes.filter(({ deaf }) => deaf).length;
  if (faultCount === 0) return Infinity;
  return Math.min(...trace.networkChanges.filter((at) => at <= eventIndex).slice(-faultCount));
}
