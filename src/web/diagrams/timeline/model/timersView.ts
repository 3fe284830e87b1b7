/*
 * Chooses the time range that the timeline shows when it draws timers to scale, and which timers it
 * draws in full.
 */

import { groups, max, min } from 'd3-array';
import type { TracedRequest } from '#engine/history/runTrace';
import { hasBusyClient } from '#engine/history/visibleChanges';
import { findDuelEnd } from '#engine/narration/facts/duelEnd';
import {
  getTimerStory,
  isCutShort,
  listFiredInStory,
  listSubjects,
  listTimers,
  MAX_EXPIRIES,
  type Timer,
} from '#engine/narration/facts/timers';
import { getTimeouts } from '#engine/snapshot/timeouts';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { type Micros, msToMicros } from '#simulator/time';
import { hasSlowServer, type PendingTimer } from '#simulator/world';
import type { TimelineSource } from './selection/timelineSource.ts';

export interface TimersView {
  readonly from: Micros;
  readonly to: Micros;
  readonly subjects: readonly Timer[];
  /**
   * The event from which messages are drawn, if that is before the events that the timers are
   * about.
   */
  readonly firstStep?: number;
  /** The latest client call, if the view is about how long that call takes. */
  readonly timedCall?: ClerkCall | undefined;
}

/**
 * The margins of the time axis, as fractions of the time that the timers span. The margin after the
 * last timer leaves space for its messages' labels.
 */
const MARGIN = { before: 0.1, after: 0.2 };
const MAX_REQUEST_TIMERS = 6;
/** The maximum factor by which the time axis is extended to show when the next heartbeat is due. */
const MAX_STRETCH = 2;

/**
 * The minimum length of the time axis when it shows a slow request, in normal message delays. It is
 * enough for a slow leader's round.
 */
const SLOW_REQUEST_DELAYS = 13;

/**
 * The minimum length of the time axis when it shows the end of a duel of proposers, in message
 * delays. It is enough for the last round with fixed timeouts and for the winning round.
 */
const DUEL_DELAYS = 11;

/**
 * The maximum number of consecutive heartbeats to draw on one link. More would merge into a hatched
 * area.
 */
export const MAX_BEATS = 20;

/**
 * If heartbeats are too infrequent for the timeout, returns the timers for the leaders' next
 * heartbeats, which show how late those are. Otherwise returns none.
 */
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

  /**
   * Returns a view whose time range covers these timers, with margins.
   * @param delays how many consecutive message delays to leave space for after a timeout
   */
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

  /**
   * Returns a time range from `start` that stays fixed for `delays` message delays, and then grows
   * with the clock. Timers may extend beyond it.
   */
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
  const hasChangedTimeouts = trace.timeoutChanges.includes(firstStep);
  const fired = showsHeartbeats || hasChangedTimeouts ? [] : listFiredInStory(source);
  if (fired.length > 0) return frame(fired.slice(-MAX_EXPIRIES), 2);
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

/**
 * Returns the latest request if the view should show how a slow server delays it. That is not the
 * case once an election or a later user action has become the subject.
 */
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

/**
 * Zooms the view's time range around the current time `now`, and then pans it so that `at` is where
 * `now` was.
 */
export function zoomView(view: TimersView, now: Micros, zoom: number, at: Micros): TimersView {
  const from = Math.max(0, at - (now - view.from) / zoom);
  return { ...view, from, to: from + (view.to - view.from) / zoom };
}
