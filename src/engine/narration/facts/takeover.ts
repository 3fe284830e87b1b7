/* How far a takeover has got, so that it can be drawn on one axis from its first timer to its new leader. */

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

/** A follower's wait for a sign of its leader. */
interface LeaderWait {
  readonly status: 'running' | 'expired' | 'cancelled';
  readonly setEventIndex: number;
  readonly endEventIndex: number;
}

/** The replacement of a leader that has fallen silent. */
export interface Takeover {
  /** The event that began the first of the followers' waits. */
  readonly waitingFrom: number;
  /** Infinite while no leader can reach a majority. */
  readonly electedAt: number;
  /** The old leader's last round has played out, or a follower has timed out. */
  readonly hasBegun: boolean;
  /** The new leader has sent an accept, or a request has found it. */
  readonly isOver: boolean;
}

/** How many of the latest messages are looked at. */
const MAX_SCANNED = 2000;

/** The takeover in progress at the cursor, or else the one that elected the leader. Null if `waits` show none. */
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

/** Whether at some event since the fault nothing was on its way but heartbeats and requests. */
function hasFallenQuiet({ trace, eventIndex, snapshot }: Position, waitingFrom: number): boolean {
  // A last sign of the leader may have arrived after the fault, and begun the waits anew.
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
