import { isClerk } from '#protocols/api/clerkCalls';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { decodeOperation } from '#protocols/shared/kv/index';
import type { Branch, BranchStep } from '../../history/branch.ts';
import { type Action, isAction } from '../../history/externalEvents.ts';
import { cursorAt, type RunCursor } from '../../history/visibleChanges.ts';
import { describeLoneDecision } from '../../narration/sentences/describeLoneDecision.ts';
import { hasPart, isRetry } from '../../narration/stops/milestones.ts';
import { getStopsUntilRest } from '../../narration/stops/rest.ts';
import type { Stop } from '../../narration/stops/stops.ts';
import { isBeforePaxos } from '../../scenario/course/isBeforePaxos.ts';
import { describeProgressObstacle } from '../../snapshot/obstacles.ts';
import { isLeftover } from './exerciseMoves.ts';
import { findSlotDrop, isResendInFlight, type SlotDrop } from './slotDrop.ts';

/**
 * The maximum number of pauses after the user's last action on a slide. It limits the simulation if
 * something new keeps happening forever.
 */
const MAX_STOPS_AFTER_ACTION = 60;
const SHORT_WHAT_IF_STOPS = 3;

/**
 * Returns the points at which *Next* pauses in a what-if (a change that the viewer tries on a
 * slide), from the viewer's first action on. They are based on the sandbox's *Next phase* points.
 * They end when the run becomes idle, when safety is violated, or when the waiting clients have
 * their replies.
 * @param lastActionAt the index of the last action, which may be one of the slide's own faults that
 *   the what-if repeats
 * @param own the viewer's actions
 */
export function listWhatIfStops(
  branch: Branch,
  lastActionAt: number,
  own: readonly Action[],
): readonly Stop[] {
  const firstActionAt = branch.departures[0] ?? lastActionAt;
  const cursor = { ...cursorAt(branch, firstActionAt - 1), length: lastActionAt };
  if (isBeforePaxos(branch.run.scenario)) return listLoneDecisions(cursor);
  const stops: Stop[] = [];
  const drop = findSlotDrop(own);
  let isAnswered = false;
  let stopsLeft = MAX_STOPS_AFTER_ACTION;
  let awaitedCalls = branch.snapshotAt(lastActionAt)?.facts.calls.length ?? 0;
  for (const stop of getStopsUntilRest(cursor)) {
    const { step, milestone } = stop;
    const timeout = drop && step.eventIndex > lastActionAt && findUnrelatedTimeout(stop, drop);
    if (timeout) {
      endBefore(timeout, stops, cursor);
      break;
    }
    if (!isLateRejection(stop)) stops.push(stop);
    if (step.eventIndex <= lastActionAt) continue;
    const { calls } = step.after.facts;
    awaitedCalls ||= calls.length;
    isAnswered ||=
      hasPart(milestone, 'answered') &&
      calls.slice(0, awaitedCalls).every(({ returnedAt }) => returnedAt !== null);
    const isHarmed = step.after.violations.some(
      ({ kind, step: at }) => kind === 'outcome' && at > lastActionAt,
    );
    stopsLeft--;
    const awaitsResend = drop !== null && isResendInFlight(drop, step.after);
    if ((isAnswered && !awaitsResend) || isHarmed || stopsLeft === 0) break;
  }
  // The slide has already told of its own losses.
  const isKeptDrop = ({ step }: Stop): boolean =>
    step.event.type === 'drop' && own.every(({ eventIndex }) => eventIndex !== step.eventIndex);
  const told = skipFutileRetries(stops.filter((one) => !isKeptDrop(one) || one === stops.at(-1)));
  const lastOwnAt = own.at(-1)?.eventIndex ?? lastActionAt;
  return branch.run.scenario.playback?.shortWhatIfs ? skipToOutcome(told, lastOwnAt) : told;
}

/**
 * Returns a client's timeout in this stop (a point at which playback pauses) if it is unrelated to
 * the dropped message. That is the case once the message's slot has been decided with a value that
 * is not that client's request.
 */
function findUnrelatedTimeout({ milestone }: Stop, { slot }: SlotDrop): BranchStep | undefined {
  return milestone?.parts.find(({ step: { event, before } }) => {
    const [decision] = getSlotFacts(before.facts, slot).learned;
    const isClientTimeout = event.type === 'fire' && isClerk(event.node);
    return isClientTimeout && decision && decodeOperation(decision.value)?.clerk !== event.node;
  })?.step;
}

/**
 * Appends a final stop (a point at which playback pauses) just before the given event, if messages
 * are still in flight at the current last stop.
 */
function endBefore({ eventIndex }: BranchStep, stops: Stop[], cursor: RunCursor): void {
  if (stops.at(-1)?.step.after.world.wires.length === 0) return;
  for (const step of cursor.stepsAfter(cursor.length, cursor.length)) {
    if (step.eventIndex >= eventIndex) return;
    if (step.eventIndex === eventIndex - 1) stops.push({ step, milestone: null });
  }
}

/**
 * Shortens a list of stops (points at which playback pauses). After the last action, it keeps only
 * the first few and the final one.
 */
function skipToOutcome(stops: readonly Stop[], lastActionAt: number): readonly Stop[] {
  const consequences = stops.filter(({ step }) => step.eventIndex > lastActionAt);
  const skipped = consequences.slice(SHORT_WHAT_IF_STOPS - 1, -1);
  return stops.filter((stop) => !skipped.includes(stop));
}

/**
 * Removes repeated retries from a list of stops (points at which playback pauses) if the run ends
 * unable to make progress. One retry is enough to show that they achieve nothing.
 */
function skipFutileRetries(stops: readonly Stop[]): readonly Stop[] {
  const end = stops.at(-1);
  if (!end || describeProgressObstacle(end.step.after) === null) return stops;
  const firstRetry = stops.findLastIndex(({ milestone }) => milestone && !isRetry(milestone)) + 1;
  return stops.filter((stop, index) => index <= firstRetry || stop === end);
}

/**
 * Whether a stop (a point at which playback pauses) is only about rejections in a round that has
 * already finished. Lessons leave such messages in flight without drawing them, so they are not
 * worth a pause.
 */
function isLateRejection({ milestone }: Stop): boolean {
  if (!milestone) return false;
  return milestone.parts.every(
    ({ kind, step }) => kind === 'rejected' && isLeftover(step.event, step.before, step.after),
  );
}

/**
 * Returns the points at which playback pauses if servers decide without voting. Such a run has no
 * phases, so it pauses at each action and whenever a server makes or hears of a decision.
 */
function listLoneDecisions(cursor: RunCursor): readonly Stop[] {
  const end = [...getStopsUntilRest(cursor)].at(-1)?.step.eventIndex ?? 0;
  const stops: Stop[] = [];
  for (const step of cursor.stepsAfter(cursor.eventIndex, cursor.length)) {
    if (step.eventIndex > end) break;
    const isTold = describeLoneDecision(step.outcome, step.before, step.after) !== '';
    if (isTold || isAction(step)) stops.push({ step, milestone: null });
  }
  return stops;
}
