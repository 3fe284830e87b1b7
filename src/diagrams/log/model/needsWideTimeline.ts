import { divideIntoBands, isRecovering } from '../../../narration/facts/divideIntoBands';
import type { Attempt } from '../../../run/history/attemptTrace';
import { listLagsBetween } from '../../../run/history/lagTrace';
import {
  countRequests,
  getStanding,
  listBetween,
  type Position,
  sliceBetween,
  wasMessageTouched,
} from '../../../run/history/traceQueries';

/** Bounds the work for a request that never ends. */
const MAX_ATTEMPTS = 100;

/**
 * Whether a recovery or a contest has happened during the latest request or the one before it.
 * The second request keeps the line between the diagrams from moving back and forth.
 */
export function needsWideTimeline(run: Position, keepsSending: boolean): boolean {
  const { trace, eventIndex, snapshot } = run;
  const clientCount = Math.max(1, snapshot.world.clerks.length);
  const [latest] = listBetween(trace.requests, 0, eventIndex, 1);
  // In a stream, each client sends all the time, and rounds overlap without being a contest.
  const isStream = (keepsSending && clientCount > 1) || latest?.isInWorkload === true;
  const requests = listBetween(trace.requests, 0, eventIndex, isStream ? 2 * clientCount : 2);
  const since = requests.length > 1 ? (requests[0]?.eventIndex ?? 0) : 0;
  const attempts = sliceBetween(
    trace.attempts,
    ({ startedAt }) => startedAt,
    since,
    eventIndex,
    MAX_ATTEMPTS,
  );

  const firstActionAt = trace.actions[0] ?? Infinity;
  const election = attempts.find(
    ({ slot, startedAt }) => slot === null && startedAt > firstActionAt,
  );
  // An election may go on in the band of the request that waits for it, whose arrows must hold still.
  const hasTakeover =
    election !== undefined &&
    (election.startedAt < (latest?.eventIndex ?? 0) ||
      isRecovering(run, divideIntoBands(run).bands));
  // After a catch-up, the next request frees the backlog, and the log needs the width to show that.
  const requestedAt = (isStream ? requests.at(-clientCount) : latest)?.eventIndex ?? 0;
  const hasCatchUp = listLagsBetween(trace, requestedAt, eventIndex).some(
    ({ learned }) => listBetween(learned, since, eventIndex, 1).length > 0,
  );
  if (hasTakeover || hasCatchUp) return true;
  // A fault keeps its mark when its band gives way to the next round, but a dropped message would vanish.
  if (isStream) return wasMessageTouched(trace, since, attempts.at(-1)?.startedAt ?? since);

  const isOfPastCatchUp = ({ isRedundant, startedAt }: Attempt): boolean =>
    isRedundant && startedAt < requestedAt;
  const rounds = attempts.filter((one) => one.slot !== null && !isOfPastCatchUp(one));
  const countDistinct = (getKey: (round: Attempt) => unknown): number =>
    new Set(rounds.map(getKey)).size;
  const sharesRequest =
    countDistinct(({ startedAt }) => countRequests(trace, startedAt)) < rounds.length;
  const sharesSlot = countDistinct(({ slot }) => slot) < rounds.length;
  const [decidedAtFirst, decidedAtSecond] = requests.map(
    (one) => getStanding(run, one.eventIndex).decidedCount,
  );
  const requestsOverlap = requests.length > 1 && decidedAtFirst === decidedAtSecond;
  const waiting = snapshot.world.clerks.filter(({ state }) => state?.context.operation);
  return waiting.length > 1 || sharesRequest || sharesSlot || requestsOverlap;
}

/** Whether a server has caught up just before the latest request, which then lets Min pass the backlog. */
export function followsCatchUp({ trace, eventIndex }: Position): boolean {
  const [previous, latest] = listBetween(trace.requests, 0, eventIndex, 2);
  if (!previous || !latest) return false;
  return listLagsBetween(trace, previous.eventIndex, latest.eventIndex).some(
    ({ learned }) => listBetween(learned, previous.eventIndex, latest.eventIndex, 1).length > 0,
  );
}
