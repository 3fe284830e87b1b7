import { getProtocol } from '#protocols/registry/protocols';
import { NO_OP } from '#protocols/shared/value';
import type { ProposalEvent } from '../../../history/slotTrace.ts';
import {
  countRequests,
  getStanding,
  listRecentSlotEvents,
  type Position,
} from '../../../history/traceQueries.ts';

/** Whether the latest proposals have competed for one slot, or overlapped in different slots. */
export interface Concurrency {
  /** The event of the latest request that began while no proposal was running. */
  readonly since: number;
  /**
   * The first slot for which two servers have competed since the event `since`, or null if there is
   * none.
   */
  readonly contestedSlot: number | null;
  /**
   * Whether requests have run concurrently in different slots since the event `since`, before any
   * two servers competed for one slot.
   */
  readonly hasOverlap: boolean;
}

/**
 * Caches the result of `findConcurrency` for each snapshot, because it is read on every change of
 * the session's state.
 */
const RESULTS = new WeakMap<Position['snapshot'], Concurrency>();

/** Finds out whether the latest proposals have competed for one slot, or have overlapped in several. */
export function findConcurrency(position: Position): Concurrency {
  const result = RESULTS.get(position.snapshot) ?? scanProposals(position);
  RESULTS.set(position.snapshot, result);
  return result;
}

function scanProposals(position: Position): Concurrency {
  const { trace, eventIndex, snapshot } = position;
  const events = listRecentSlotEvents(trace, eventIndex);
  const { hasLeader } = getProtocol(snapshot.protocol);
  let result: Concurrency = { since: 0, contestedSlot: null, hasOverlap: false };
  /** The proposals in slots that no server has decided yet. */
  let undecided: ProposalEvent[] = [];
  /** The proposals since the event `since`. */
  let latest: ProposalEvent[] = [];
  let requestCount = countRequests(trace, (events[0]?.eventIndex ?? 0) - 1);

  function passRequestsUpTo(at: number): void {
    const request = trace.requests[requestCount];
    requestCount = countRequests(trace, at);
    if (!request || request.eventIndex > at) return;
    const { servers } = getStanding(position, request.eventIndex);
    const isRunning = ({ server }: ProposalEvent): boolean =>
      servers[server - 1]?.status !== 'crashed' && !servers[server - 1]?.isCutOff;
    if (undecided.some(isRunning)) return;
    result = { since: request.eventIndex, contestedSlot: null, hasOverlap: false };
    latest = [];
  }

  for (const event of events) {
    passRequestsUpTo(event.eventIndex);
    if (event.kind === 'decision') undecided = undecided.filter(({ slot }) => slot !== event.slot);
    if (event.kind !== 'proposal') continue;
    const { slot, value, isRedundant } = event;
    // A round in a decided slot only helps its server to catch up, unless the user has started it.
    const isUsers = trace.requests[requestCount - 1]?.eventIndex === event.eventIndex;
    const earlier = isRedundant && isUsers ? events : isRedundant ? [] : undecided;
    const hasRival = earlier.some(
      (one) => one.kind === 'proposal' && competes(one, event, hasLeader),
    );
    if (result.contestedSlot === null && hasRival) result = { ...result, contestedSlot: slot };
    if (isRedundant || value === NO_OP) continue;
    const overlaps = latest.some((one) => one.slot !== slot && one.value !== value);
    if (result.contestedSlot === null && overlaps) result = { ...result, hasOverlap: true };
    undecided.push(event);
    latest.push(event);
  }
  passRequestsUpTo(eventIndex);
  const isSharedWorkload =
    trace.requests[requestCount - 1]?.isInWorkload && snapshot.world.clerks.length > 1;
  return isSharedWorkload ? { ...result, contestedSlot: null, hasOverlap: true } : result;
}

/**
 * Whether a proposal competes with an earlier one, by proposing a different value for the same
 * slot. Filling a hole or replacing a crashed leader is recovery, and does not count.
 */
function competes(earlier: ProposalEvent, proposal: ProposalEvent, hasLeader: boolean): boolean {
  const { server, slot, value, after } = proposal;
  if (earlier.slot !== slot || earlier.server === server || earlier.value === value) return false;
  const isHole = after.servers.some(({ lastDecided }) => lastDecided > slot);
  const hasCrashed = after.servers[earlier.server - 1]?.status === 'crashed';
  return !isHole && !(hasCrashed && (hasLeader || value === NO_OP));
}
