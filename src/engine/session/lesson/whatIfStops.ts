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

/** Bounds the simulation of a what-if in which something new happens for ever. */
const MAX_STOPS_AFTER_ACTION = 60;
const SHORT_WHAT_IF_STOPS = 3;

/**
 * The stops of a what-if on a slide, from the user's first action on. They are the sandbox's, and
 * end where the run rests, where safety is violated, or where the clients that were waiting have their answers.
 * @param lastActionAt may be one of the slide's faults, which the what-if has kept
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

/** Once the slot is decided, the timeout of a client whose request it does not hold begins another story. */
function findUnrelatedTimeout({ milestone }: Stop, { slot }: SlotDrop): BranchStep | undefined {
  return milestone?.parts.find(({ step: { event, before } }) => {
    const [decision] = getSlotFacts(before.facts, slot).learned;
    const isClientTimeout = event.type === 'fire' && isClerk(event.node);
    return isClientTimeout && decision && decodeOperation(decision.value)?.clerk !== event.node;
  })?.step;
}

/** Adds a last stop just before an event, so that no message is left in flight. */
function endBefore({ eventIndex }: BranchStep, stops: Stop[], cursor: RunCursor): void {
  if (stops.at(-1)?.step.after.world.wires.length === 0) return;
  for (const step of cursor.stepsAfter(cursor.length, cursor.length)) {
    if (step.eventIndex >= eventIndex) return;
    if (step.eventIndex === eventIndex - 1) stops.push({ step, milestone: null });
  }
}

/** Keeps the first consequences of the last action, and the end. */
function skipToOutcome(stops: readonly Stop[], lastActionAt: number): readonly Stop[] {
  const consequences = stops.filter(({ step }) => step.eventIndex > lastActionAt);
  const skipped = consequences.slice(SHORT_WHAT_IF_STOPS - 1, -1);
  return stops.filter((stop) => !skipped.includes(stop));
}

/** If the what-if ends blocked, the attempts before its end have achieved nothing. One of them is enough to show that. */
function skipFutileRetries(stops: readonly Stop[]): readonly Stop[] {
  const end = stops.at(-1);
  if (!end || describeProgressObstacle(end.step.after) === null) return stops;
  const firstRetry = stops.findLastIndex(({ milestone }) => milestone && !isRetry(milestone)) + 1;
  return stops.filter((stop, index) => index <= firstRetry || stop === end);
}

/** Lessons leave messages of finished rounds in flight and undrawn, and their fate is beside the point. */
function isLateRejection({ milestone }: Stop): boolean {
  if (!milestone) return false;
  return milestone.parts.every(
    ({ kind, step }) => kind === 'rejected' && isLeftover(step.event, step.before, step.after),
  );
}

/** Servers that decide alone have no phases, so each decision that is made or heard of is a stop. */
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
