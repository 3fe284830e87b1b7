import type { ClusterStanding, SlotEvent } from '../indexes/slotTrace';
import { countRequests } from './openRound';
import type { RunSource } from './recentEvents';

type Position = Omit<RunSource, 'records'>;

const hasAbsentServer = ({ servers }: ClusterStanding): boolean =>
  servers.some(({ status, isCutOff }) => status !== 'up' || isCutOff);

/** Whether nothing is left of a fault that ended when this slot was the last to be decided. */
const isRecovered = (standing: ClusterStanding, missedSlot: number): boolean =>
  standing.minHeldBy.length === 0 &&
  standing.servers.every(({ holes, lastDecided }) => holes === null && lastDecided >= missedSlot);

/**
 * Whether the latest request has been answered, went without incident, and is the first after which
 * nothing is left of a fault. Its own round then shows nothing of what the run was about.
 * @param events the recent slot events up to the cursor
 */
export function completesRecovery(position: Position, events: readonly SlotEvent[]): boolean {
  const { trace, eventIndex, snapshot } = position;
  const count = countRequests(trace, eventIndex);
  const request = trace.requests[count - 1];
  const isAnswered = request?.call && snapshot.facts.calls.at(-1)?.returnedAt !== null;
  const end = isAnswered ? findRecoveryEnd(position, events) : undefined;
  if (!request || !end || end.eventIndex < request.eventIndex) return false;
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
    const requestedAt = trace.requests[countRequests(trace, event.eventIndex) - 1]?.eventIndex ?? 0;
    const isNewRequestDecided = repairedAt < requestedAt && requestedAt < decidedAt;
    if (isNewRequestDecided && isRecovered(event.after, missedSlot)) {
      end = event;
      missedSlot = null;
    }
  }
  return end;
}
