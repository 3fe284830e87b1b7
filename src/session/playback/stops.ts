import type { Snapshot } from '../../scenario/run';
import type { BranchStep } from '../branches/branch';
import { findClusterObstacle } from '../narration/obstacles';
import type { Milestone, MilestoneFinder } from './milestones';
import { createMilestoneFinder, fallTogether, hasPart, isUnaskedRetry } from './milestones';
import type { RunCursor } from './visibleChanges';
import {
  findNextChange,
  hasBusyClient,
  hasMessageInFlight,
  isCollection,
  isRunning,
  isVisibleChange,
  MAX_ROUTINE_EVENTS,
} from './visibleChanges';

/** Where a run stands still when it is stepped by phase: after a milestone, or where it comes to rest. */
export interface Stop {
  /** The last of the steps that fall together there. */
  readonly step: BranchStep;
  /** Null at rest, and at the end of a long routine stretch. */
  readonly milestone: Milestone | null;
}

/** So many events before the cursor tell which retries have been shown. */
const MAX_EARLIER_EVENTS = 250;
/** Retries that achieve nothing within this many events are futile, even if a client waits for them. */
const MAX_RETRYING_EVENTS = 3000;

/** Retries that go on for longer after the last answer would push it out of the picture. */
const MAX_LATE_EVENTS_PER_SERVER = 40;

/** Garbage collection by heartbeats. A run rests before it, so that its log can be read. */
export const isCollectionStop = ({ milestone }: Pick<Stop, 'milestone'>): boolean =>
  milestone?.parts.every(
    ({ kind, step }) => kind === 'min' && isCollection(step.event, step.outcome),
  ) ?? false;

/** The event after which the milestones at the cursor have to be looked for: the one before the latest call. */
function findScanStart({ eventIndex, eventAt }: RunCursor): number {
  let start = eventIndex;
  while (start > 0 && start > eventIndex - MAX_EARLIER_EVENTS && eventAt(start)?.type !== 'call')
    start--;
  return Math.max(0, start - 1);
}

function* groupSteps(steps: Iterable<BranchStep>): Generator<readonly BranchStep[]> {
  let group: BranchStep[] = [];
  for (const step of steps) {
    const last = group.at(-1);
    if (last && !fallTogether(last, step.event)) {
      yield group;
      group = [];
    }
    group.push(step);
  }
  if (group.length > 0) yield group;
}

/** A finder that has seen the run up to the cursor, and what it made of the cursor's own step. */
export function resumeMilestones(cursor: RunCursor): {
  readonly find: MilestoneFinder;
  readonly current: Milestone | null;
} {
  const find = createMilestoneFinder();
  const steps: BranchStep[] = [];
  if (cursor.eventIndex > 0)
    for (const step of cursor.stepsAfter(findScanStart(cursor))) {
      steps.push(step);
      if (step.eventIndex === cursor.eventIndex) break;
    }
  const current = [...groupSteps(steps)].map(find).at(-1) ?? null;
  return { find, current: current === 'repeat' ? null : current };
}

/**
 * The stops from shortly before the cursor to the run's end. They depend only on the run, so they are
 * the same in both directions. Retries that are futile end the run with the first that repeats
 * another, or with the first after the last answer.
 */
export function* getStops(cursor: RunCursor): Generator<Stop> {
  /** An answer and the retries after it. The answer's stop moves past its stragglers if nothing follows. */
  let held: readonly Stop[] = [];
  let hasEnded = false;
  for (const { step, milestone, isFutile } of scanRun(cursor)) {
    const [answer, retry] = held;
    const isRetry = milestone !== null && isUnaskedRetry(milestone);
    if (hasEnded && (isRetry || !milestone)) continue;
    const limit = MAX_LATE_EVENTS_PER_SERVER * step.after.world.nodes.length;
    hasEnded = Boolean(
      retry && (isFutile || (isRetry && step.eventIndex > retry.step.eventIndex + limit)),
    );
    if (answer && retry && hasEnded) {
      yield* [answer, { step: retry.step, milestone: null }];
      held = [];
    } else if (answer && isRetry) held = [...held, { step, milestone }];
    else {
      if (milestone || retry) yield* held;
      held = hasPart(milestone, 'answered') ? [{ step, milestone }] : [];
      if (held.length === 0) yield { step, milestone };
    }
  }
  yield* held;
}

/** Each milestone, and each place where the run rests if that comes after its last milestone. */
function* scanRun(cursor: RunCursor): Generator<Stop & { readonly isFutile?: boolean }> {
  const { length } = cursor;
  const find = createMilestoneFinder();
  let rest: BranchStep | null = null;
  let isFutile = false;
  let [stoppedAt, changedAt] = [findScanStart(cursor), findScanStart(cursor)];

  for (const steps of groupSteps(cursor.stepsAfter(stoppedAt, length))) {
    const [first, last] = [steps[0], steps.at(-1)] as [BranchStep, BranchStep];
    const { eventIndex, after } = last;
    const milestone = find(steps);
    if (milestone && milestone !== 'repeat') {
      const isFreshStart = hasPart(milestone, 'action') || isCollectionStop({ milestone });
      if (rest && isFreshStart && (isFutile || !hasMessageInFlight(first.before.world)))
        yield { step: rest, milestone: null, isFutile };
      yield { step: last, milestone };
      [rest, isFutile, stoppedAt, changedAt] = [null, false, eventIndex, eventIndex];
      continue;
    }
    for (const step of steps) {
      const { event, outcome, before } = step;
      const isChange =
        isVisibleChange(event, outcome, step.after.world) && !isCollection(event, outcome);
      const isArriving = changedAt === step.eventIndex - 1 && hasMessageInFlight(before.world);
      if (isChange || isArriving) changedAt = step.eventIndex;
      if (changedAt === step.eventIndex && !isFutile) rest = step;
    }
    if (milestone === 'repeat' && !isFutile) [rest, isFutile] = [last, true];

    const mayProgress =
      eventIndex < Math.min(stoppedAt + MAX_RETRYING_EVENTS, changedAt + MAX_ROUTINE_EVENTS) &&
      (eventIndex < stoppedAt + MAX_ROUTINE_EVENTS ||
        (hasBusyClient(after.world) && !findClusterObstacle(after)));
    if (mayProgress || eventIndex < length) continue;
    if (cursor.isScriptOver(eventIndex, after)) break;
    yield { step: last, milestone: null };
    [rest, stoppedAt, changedAt] = [null, eventIndex, eventIndex];
  }
  if (rest) yield { step: rest, milestone: null, isFutile };
}

/** Null if nothing more will happen. */
export function findNextStop(cursor: RunCursor, skipsCollection = false): Stop | null {
  for (const stop of getStops(cursor))
    if (stop.step.eventIndex > cursor.eventIndex && !(skipsCollection && isCollectionStop(stop)))
      return stop;
  return null;
}

/** Null if there is none after the start of the run. */
export function findPreviousStop(cursor: RunCursor): Stop | null {
  const { eventIndex, eventAt, stepsAfter, isScriptOver, length } = cursor;
  // The first stops of a scan may depend on what came before it, so the next scan overlaps them.
  for (let from = eventIndex - 1; from > 0; ) {
    const earlier = { eventIndex: from, eventAt, stepsAfter, isScriptOver, length };
    let found: Stop | null = null;
    for (const stop of getStops(earlier)) {
      if (stop.step.eventIndex >= eventIndex) break;
      found = stop;
    }
    const start = findScanStart(earlier);
    if (
      found &&
      (start === 0 ||
        eventAt(start + 1)?.type === 'call' ||
        found.step.eventIndex > (start + from) / 2)
    )
      return found;
    from = found ? Math.floor((start + from) / 2) : start;
  }
  return null;
}

/** Whether nothing of note would follow the cursor. What the user went on to do is ignored. */
export function isAtRest(cursor: RunCursor, { world }: Snapshot): boolean {
  const { eventIndex, eventAt, stepsAfter, isScriptOver } = cursor;
  const now = { eventIndex, eventAt, stepsAfter, isScriptOver, length: eventIndex };
  const isQuiet = !hasMessageInFlight(world, (to) => isRunning(world, to));
  if (isQuiet && !findNextChange(now, true)) return true;
  // Only a timer can begin a retry that repeats another.
  if (eventAt(eventIndex)?.type !== 'fire') return false;
  let lastStop = -1;
  for (const stop of getStops(now)) {
    if (!isCollectionStop(stop)) lastStop = stop.step.eventIndex;
    if (lastStop > eventIndex) break;
  }
  return lastStop === eventIndex;
}
