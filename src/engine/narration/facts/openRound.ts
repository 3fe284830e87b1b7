import type { SlotEvent } from '../../history/slotTrace.ts';
import {
  countRequests,
  countSlotEvents,
  listRecentSlotEvents,
  MAX_SLOT_EVENTS,
  type Position,
  sliceBetween,
} from '../../history/traceQueries.ts';
import { hasBusyClient } from '../../history/visibleChanges.ts';
import type { RunSource } from './recentEvents.ts';

const isAboutOtherSlot = (event: SlotEvent, slot: number | null): boolean =>
  'slot' in event && event.slot !== slot;

/**
 * If the run has moved on from `slot` to a newer proposal, returns that proposal's slot. Otherwise
 * returns undefined.
 */
export function findLaterSlot(
  { trace, eventIndex, snapshot }: Omit<RunSource, 'records'>,
  slot: number | null,
): number | undefined {
  const events = listRecentSlotEvents(trace, eventIndex);
  const proposal = events.findLast((event) => event.kind === 'proposal');
  if (!proposal || slot === null) return undefined;
  const own = events.filter((event) => 'slot' in event && event.slot === slot);
  const isLaterRound =
    proposal.slot > slot && proposal.eventIndex > getRequestedAt(trace, eventIndex);
  // A replica's proposal that has reached no leader has no round to show.
  if (own.length === 0) return isLaterRound ? proposal.slot : undefined;
  // Followers hear of a decision late, which must not reopen its round in the middle of the next.
  const actedAt = trace.actions.findLast((at) => at <= eventIndex) ?? 0;
  const isInProgress =
    isLaterRound && actedAt < proposal.eventIndex && hasBusyClient(snapshot.world);
  const isStraggler = (event: SlotEvent): boolean =>
    isInProgress && event.kind === 'decision' && !event.isFirst;
  const hasGoneOn = own.every(
    (event) => event.eventIndex < proposal.eventIndex || isStraggler(event),
  );
  return hasGoneOn ? proposal.slot : undefined;
}

/**
 * Returns the last event of the round in `slot` that is current at the event `step`. The round ends
 * just before the next request, or the next proposal in another slot. Returns the current event if
 * neither has happened yet.
 */
export function findRoundEnd(
  { trace, eventIndex }: Omit<Position, 'snapshot'>,
  slot: number | null,
  step: number,
): number {
  const start = countSlotEvents(trace.slotEvents, step);
  const proposals = trace.slotEvents
    .slice(start, start + MAX_SLOT_EVENTS)
    .filter((event) => event.kind === 'proposal');
  const ownSlot = slot ?? proposals[0]?.slot ?? null;
  const nextProposal = proposals.find((event) => isAboutOtherSlot(event, ownSlot));
  const nextRequest = trace.requests[countRequests(trace, step)];
  const movedOnAt = Math.min(
    nextProposal?.eventIndex ?? Infinity,
    nextRequest?.eventIndex ?? Infinity,
  );
  return Math.min(eventIndex, movedOnAt - 1);
}

/** Returns the event of the latest request at or before `eventIndex`, or 0 if there is none. */
export const getRequestedAt = (trace: Position['trace'], eventIndex: number): number =>
  trace.requests[countRequests(trace, eventIndex) - 1]?.eventIndex ?? 0;

/**
 * Returns the slot of the latest round. Returns null if an election came after that round, or if
 * the round had already succeeded before the latest request.
 */
export function findAttemptedSlot({
  trace,
  eventIndex,
}: Omit<Position, 'snapshot'>): number | null {
  const [attempt] = sliceBetween(trace.attempts, ({ startedAt }) => startedAt, 0, eventIndex, 1);
  const isCurrent = attempt && attempt.succeededAt >= getRequestedAt(trace, eventIndex);
  return isCurrent ? attempt.slot : null;
}
