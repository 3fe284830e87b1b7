/*
 * Determines how far a change of leader has progressed. The timeline uses this to draw the whole
 * change on one time axis, from the first follower's timer to the election of the new leader.
 */

import { min } from 'd3-array';
import { isClerk } from '#protocols/api/clerkCalls';
import { getMessageCategory } from '#protocols/registry/messages';
import {
  listBetween,
  listFaultsBetween,
  listSentBetween,
  type Position,
} from '../../history/traceQueries.ts';
import { isRunning } from '../../history/visibleChanges.ts';
import { isHeartbeat } from '../../snapshot/messageTitles.ts';
import { getCutOffServers } from '../../snapshot/obstacles.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';

/** A timer with which a follower waits to hear from its leader. */
interface LeaderWait {
  readonly status: 'running' | 'expired' | 'cancelled';
  readonly setEventIndex: number;
  readonly endEventIndex: number;
}

/** The progress of replacing a leader that the followers no longer hear from. */
export interface Takeover {
  /**
   * The event at which the first follower set the timer with which it waits for the silent leader.
   */
  readonly waitingFrom: number;
  /**
   * The event at which the new leader was elected. It is Infinity while no leader can reach a
   * majority.
   */
  readonly electedAt: number;
  /**
   * Whether the change of leader has begun: the old leader's last round has ended, or a follower
   * has timed out.
   */
  readonly hasBegun: boolean;
  /**
   * Whether the change of leader is complete: the new leader has sent an accept, or a request has
   * been made since its election.
   */
  readonly isOver: boolean;
}

/** How many of the latest messages are searched to find out how far a change of leader has got. */
const MAX_SCANNED = 2000;

/**
 * Returns the change of leader that is in progress at the current event, or else the one that
 * elected the current leader. Returns null if the followers' timers (`waits`) show no such change.
 */
export function findTakeover(source: Position, waits: readonly LeaderWait[]): Takeover | null {
  const { trace, eventIndex, snapshot } = source;
  const leaders = getLeaders(snapshot.world);
  const isLed = getCutOffServers(snapshot, leaders).length < leaders.length;
  const silent = waits.filter(
    ({ status }) => status === 'expired' || (status === 'running' && !isLed),
  );
  const since = min(silent, ({ setEventIndex }) => setEventIndex);
  if (since === undefined) return null;

  const elections = listBetween(trace.notables, since, eventIndex).filter(
    ({ kind }) => kind === 'lead',
  );
  const won = isLed ? elections.at(-1) : undefined;
  if (isLed && !won) return null;
  const electedAt = won?.eventIndex ?? Infinity;
  // Rivals may be elected one after the other, from the same timeouts.
  const lastExpiry = silent.findLast(({ endEventIndex }) => endEventIndex <= electedAt);
  const previous = elections.findLast((one) => one.eventIndex < (lastExpiry?.endEventIndex ?? 0));
  const own = silent.filter(
    ({ endEventIndex }) =>
      endEventIndex > (previous?.eventIndex ?? 0) && endEventIndex <= electedAt,
  );
  const waitingFrom = min(own, ({ setEventIndex }) => setEventIndex);
  if (waitingFrom === undefined) return null;

  const hasBegun =
    own.some(({ status }) => status === 'expired') || hasFallenQuiet(source, waitingFrom);
  const isOver =
    won !== undefined &&
    (listBetween(trace.requests, electedAt, eventIndex, 1).length > 0 ||
      listSentBetween(trace, electedAt, eventIndex, MAX_SCANNED).some(
        ({ from, message }) => from === won.server && getMessageCategory(message) === 'accept',
      ));
  return { waitingFrom, electedAt, hasBegun, isOver };
}

/**
 * Whether, at some event since the fault, no messages were in flight except heartbeats and client
 * requests.
 */
function hasFallenQuiet({ trace, eventIndex, snapshot }: Position, waitingFrom: number): boolean {
  // A last message from the leader may have arrived after the fault, and restarted the followers'
  // timers.
  const fault =
    listFaultsBetween(trace, waitingFrom, eventIndex)[0] ??
    listFaultsBetween(trace, 0, waitingFrom).at(-1);
  let quietAt = fault?.eventIndex ?? waitingFrom;
  const sent = listSentBetween(trace, 0, eventIndex, MAX_SCANNED);
  for (const { to, from, message, sentEventIndex, endEventIndex } of sent) {
    if (sentEventIndex > quietAt) break;
    const isHeard = isClerk(to) || isRunning(snapshot.world, to);
    if (isHeard && !isClerk(from) && !isHeartbeat(message))
      quietAt = Math.max(quietAt, endEventIndex ?? Infinity);
  }
  return quietAt <= eventIndex;
}
