/* Which stretch of time the picture of the timers shows, and which timers it draws whole. */

import { groups, max, min } from 'd3-array';
import type { TracedRequest } from '#engine/history/runTrace';
import { hasBusyClient } from '#engine/history/visibleChanges';
import { findDuelEnd } from '#engine/narration/facts/duelEnd';
import {
  getTimerStory,
  isCutShort,
  listSubjects,
  listTimers,
  type Timer,
} from '#engine/narration/facts/timers';
import { getTimeouts } from '#engine/snapshot/timeouts';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { type Micros, msToMicros } from '#simulator/time';
import { hasSlowServer, type PendingTimer } from '#simulator/world';
import type { TimelineSource } from './arrows/timelineSource.ts';

export interface TimersView {
  readonly from: Micros;
  readonly to: Micros;
  readonly subjects: readonly Timer[];
  /** The event from which messages are drawn, if that is before the timers' story begins. */
  readonly firstStep?: number;
  /** The latest call, if the picture is about the time that it takes. */
  readonly timedCall?: ClerkCall | undefined;
}

/** The shares of the timers' span that stay free before the first, and after the last for its messages' labels. */
const MARGIN = { before: 0.1, after: 0.2 };
const MAX_REQUEST_TIMERS = 6;
/** The axis grows by up to this factor to show when a heartbeat is due. */
const MAX_STRETCH = 2;

/** An axis about a slow request is at least so many usual delays long, which is enough for a slow leader's round. */
const SLOW_REQUEST_DELAYS = 13;

/** An axis about the end of a duel is at least so many delays long, which is enough for a last fixed round and the winning one. */
const DUEL_DELAYS = 11;

/** More heartbeats than this, one after another, read as a hatch. */
export const MAX_BEATS = 20;

/** Where heartbeats are too slow, the leaders' timers for their next ones show by how much. */
export function listDueHeartbeats(source: TimelineSource): readonly PendingTimer[] {
  if (getTimerStory(source).flaw?.limit !== 'heartbeat') return [];
  return source.snapshot.world.timers.filter(({ name }) => name === 'heartbeat');
}

export function findTimersView(source: TimelineSource, showsHeartbeats: boolean): TimersView {
  const { trace, snapshot, eventIndex } = source;
  const { now, weather, timerMs } = snapshot.world;
  const { doomed, firstStep } = getTimerStory(source);
  const timers = listTimers(source);
  const { heartbeat = Infinity, electionMax = 0 } = getTimeouts(snapshot.protocol, timerMs);
  const hatchSpan = msToMicros(MAX_BEATS * heartbeat);
  const delay = msToMicros(weather.delay[1]);

  /** @param delays how many messages in a row may follow a timeout */
  function frame(subjects: readonly Timer[], delays: number): TimersView {
    const from = min(subjects, ({ setAt }) => setAt) ?? now - 10 * delay;
    // A timer that the user has cut short would have run far longer than what follows.
    const isCut = subjects.some(isCutShort);
    const ends = subjects.flatMap(({ status, dueAt, endedAt }) => [
      status === 'running' && isCut ? now : Math.min(dueAt, endedAt) + delays * delay,
      isCut ? now : dueAt,
    ]);
    const end = max(ends) ?? now;
    // Long after the timers, the axis stays with them rather than fill up with heartbeats.
    const isLongOver = now - end > Math.max(hatchSpan / 2, end - from);
    const last = isLongOver ? end : Math.max(now + delay, end);
    const beats = listDueHeartbeats(source).filter(
      ({ at }) => at - from < MAX_STRETCH * (last - from),
    );
    const to = Math.max(last, ...beats.map(({ at }) => at));
    const span = Math.max(to - from, msToMicros(1));
    const before = Math.max(MARGIN.before * span, 1.2 * delay);
    return { from: Math.max(0, from - before), to: to + MARGIN.after * span, subjects };
  }

  /** An axis that holds still for so many delays, and then grows. Timers may run beyond it. */
  function frameFrom(start: Micros, delays: number): Pick<TimersView, 'from' | 'to'> {
    const end = Math.max(start + delays * delay, now);
    const margin = (MARGIN.before * (end - start)) / 2;
    return { from: Math.max(0, start - margin), to: end + 2 * margin };
  }

  const duel = showsHeartbeats ? null : findDuelEnd(source);
  if (duel) {
    // The last fixed timeouts stand beside the first random ones.
    const start = duel.before.world.now - msToMicros(1.5 * duel.retryMs);
    const waits = timers.filter(({ node, setAt }) => duel.rivals.includes(node) && setAt >= start);
    const subjects = waits.filter(({ status }) => status !== 'cancelled');
    return { ...frameFrom(start, DUEL_DELAYS), subjects, firstStep: waits[0]?.setEventIndex ?? 0 };
  }
  const subjects = showsHeartbeats ? doomed : listSubjects(source);
  const slowRequest = showsHeartbeats ? undefined : findSlowRequest(source, subjects);
  if (slowRequest) {
    const { eventIndex: firstStep, call } = slowRequest;
    const start = source.records.eventAt(firstStep)?.at ?? now;
    const timedCall = snapshot.facts.calls.findLast(
      ({ clerk, id }) => clerk === call?.clerk && id === call.id,
    );
    return { ...frameFrom(start, SLOW_REQUEST_DELAYS), subjects, firstStep, timedCall };
  }
  if (subjects.length > 0) return frame(subjects, 2);
  const checks = timers.filter(({ kind }) => kind === 'check');
  const request = trace.requests.findLast((one) => one.eventIndex <= eventIndex);
  if ((request?.eventIndex === firstStep && !showsHeartbeats) || checks.length === 0) {
    const own = timers.filter((one) => one.kind !== 'check' && one.setEventIndex >= firstStep);
    return frame(own.slice(-MAX_REQUEST_TIMERS), 0);
  }

  // The axis turns by pages, so that the bars hold still and "now" moves.
  const longest = Math.max(Math.min(msToMicros(electionMax), hatchSpan), 4 * delay);
  const page = longest / 2;
  const from = Math.max(0, (Math.floor(now / page) - 0.6) * page);
  const latest = groups(checks, ({ node }) => node).flatMap(([, own]) => own.at(-1) ?? []);
  return {
    from,
    to: from + 3.7 * page,
    subjects: latest.filter(({ status, endedAt }) => status !== 'expired' && endedAt > from),
  };
}

/** The latest request, if it has met a slow server and neither an election nor a later action has taken its place. */
function findSlowRequest(
  source: TimelineSource,
  subjects: readonly Timer[],
): TracedRequest | undefined {
  const { trace, records, snapshot, eventIndex } = source;
  if (!hasSlowServer(snapshot.world) || subjects.some(({ kind }) => kind === 'check'))
    return undefined;
  const { firstStep } = getTimerStory(source);
  const request = trace.requests.findLast((one) => one.eventIndex <= eventIndex);
  const start = records.snapshotAt(firstStep) ?? snapshot;
  return request?.eventIndex === firstStep || hasBusyClient(start.world) ? request : undefined;
}

/** The view stretched around "now", and moved so that `at` takes the place of "now". */
export function zoomView(view: TimersView, now: Micros, zoom: number, at: Micros): TimersView {
  const from = Math.max(0, at - (now - view.from) / zoom);
  return { ...view, from, to: from + (view.to - view.from) / zoom };
}
