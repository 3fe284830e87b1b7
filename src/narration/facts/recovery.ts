import { NO_OP } from '../../paxos/value';
import { getProtocol } from '../../protocols/registry';
import { findLatestLag } from '../../run/history/lagTrace';
import type {
  ClusterStanding,
  ProposalEvent,
  SlotEvent,
} from '../../run/history/slotTrace';
import {
  countRequests,
  countSlotEvents,
  MAX_SLOT_EVENTS,
  type Position,
} from '../../run/history/traceQueries';
import { getRequestedAt } from './openRound';

/**
 * The proposals with which a server that was behind has carried the latest request through
 * the slots that it had missed. Empty if there is no such server.
 */
export function listCatchUpProposals({
  trace,
  eventIndex,
  snapshot,
}: Position): readonly ProposalEvent[] {
  // A new leader proposes in decided slots too, although it may have missed nothing.
  if (getProtocol(snapshot.protocol).hasLeader) return [];
  const end = countSlotEvents(trace.slotEvents, eventIndex);
  const start = countSlotEvents(trace.slotEvents, getRequestedAt(trace, eventIndex));
  const events = trace.slotEvents.slice(Math.max(start, end - MAX_SLOT_EVENTS), end);
  const isInMissedSlot = ({ server, slot, eventIndex: at }: ProposalEvent): boolean =>
    findLatestLag(trace, server, at)?.missed.some((one) => one.slot === slot) ?? false;
  const all = events
    .filter((event) => event.kind === 'proposal')
    .filter((one) => one.isRedundant && one.value !== NO_OP && isInMissedSlot(one));
  return all.filter(({ server }) => server === all[0]?.server);
}

const hasAbsentServer = ({ servers }: ClusterStanding): boolean =>
  servers.some(({ status, isCutOff }) => status !== 'up' || isCutOff);

/** Whether nothing is left of a fault that ended when this slot was the last to be decided. */
const isRecovered = (standing: ClusterStanding, missedSlot: number): boolean =>
  standing.minHeldBy.length === 0 &&
  standing.servers.every(({ holes, lastDecided }) => holes === null && lastDecided >= missedSlot);

/**
 * Whether the latest request has been answered, and either made its server catch up on several slots, or went without
 * incident and is the first after which nothing is left of a fault. Its own round then shows nothing
 * of what the run was about.
 * @param events the recent slot events up to the cursor
 */
export function completesRecovery(position: Position, events: readonly SlotEvent[]): boolean {
  const { trace, eventIndex, snapshot } = position;
  const count = countRequests(trace, eventIndex);
  const request = trace.requests[count - 1];
  const isAnswered = request?.call && snapshot.facts.calls.at(-1)?.returnedAt !== null;
  if (!request || !isAnswered) return false;
  const hasActed = (trace.actions.findLast((at) => at <= eventIndex) ?? 0) > request.eventIndex;
  if (!hasActed && listCatchUpProposals(position).length > 1) return true;
  const end = findRecoveryEnd(position, events);
  if (!end || end.eventIndex < request.eventIndex) return false;
  const since = events.filter((event) => event.eventIndex > request.eventIndex);
  const proposalCount = since.filter(
    (event) => event.kind === 'proposal' && event.eventIndex <= end.eventIndex,
  ).length;
  // A crash after the end is a click on this very picture, which must not replace it.
  const isLaterFault = (at: number): boolean =>
    at > end.eventIndex && since.some((event) => event.eventIndex === at);
  const wasDisturbed = trace.actions.some(
    (at) => at > request.eventIndex && at <= eventIndex && !isLaterFault(at),
  );
  return proposalCount === 1 && !wasDisturbed;
}

/** The event with which the last recovery ended: not before a request since the repair has been decided. */
function findRecoveryEnd({ trace }: Position, events: readonly SlotEvent[]): SlotEvent | undefined {
  let end: SlotEvent | undefined;
  /** The last slot that was decided while a server was absent; null if there is nothing to recover from. */
  let missedSlot: number | null = null;
  let repairedAt = Infinity;
  let decidedAt = 0;
  for (const event of events) {
    const isNewDecision = event.kind === 'decision' && event.isFirst;
    if (hasAbsentServer(event.after)) {
      if (isNewDecision) missedSlot = Math.max(missedSlot ?? 0, event.slot);
      repairedAt = Infinity;
      continue;
    }
    repairedAt = Math.min(repairedAt, event.eventIndex);
    if (isNewDecision) decidedAt = event.eventIndex;
    if (missedSlot === null) continue;
    const requestedAt = getRequestedAt(trace, event.eventIndex);
    const isNewRequestDecided = repairedAt < requestedAt && requestedAt < decidedAt;
    if (isNewRequestDecided && isRecovered(event.after, missedSlot)) {
      end = event;
      missedSlot = null;
    }
  }
  return end;
}
