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
 * another, or with the last answer.
 */
export function* getStops(cursor: RunCursor): Generator<Stop> {
  /** An answer and the retries after it. The answer's stop moves past its stragglers if nothing follows. */
  let held: readonly Stop[] = [];
  let hasEnded = false;
  for (const { step, milestone, isFutile } of scanRun(cursor)) {
    const [answer, retry] = held;
    const isRetry = milestone !== null && isUnaskedRetry(milestone);
    if (hasEnded && (isRetry || !milestone)) continue;
    const { nodes, cuts } = step.after.world;
    // After a fault, an election is what the user is waiting for.
    const hasFault = cuts.length > 0 || nodes.some(({ status, deaf }) => deaf || status !== 'up');
    const limit = hasFault ? Infinity : MAX_LATE_EVENTS_PER_SERVER * nodes.length;
    hasEnded = Boolean(
      retry && (isFutile || (isRetry && step.eventIndex > retry.step.eventIndex + limit)),
    );
    if (answer && retry && hasEnded) {
      yield answer;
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
  /** The last change since the latest stop, and the first retry among them that repeats another. */
  let [change, repeat]: (BranchStep | undefined)[] = [];
  let stoppedAt = findScanStart(cursor);

  for (const steps of groupSteps(cursor.stepsAfter(stoppedAt, length))) {
    const [first, last] = [steps[0], steps.at(-1)] as [BranchStep, BranchStep];
    const { eventIndex, after } = last;
    const milestone = find(steps);
    if (milestone && milestone !== 'repeat') {
      const isFreshStart = hasPart(milestone, 'action') || isCollectionStop({ milestone });
      if (change && isFreshStart && (change === repeat || !hasMessageInFlight(first.before.world)))
        yield { step: change, milestone: null };
      yield { step: last, milestone };
      [change, repeat, stoppedAt] = [undefined, undefined, eventIndex];
      continue;
    }
    for (const step of steps) {
      const { event, outcome, before } = step;
      const isChange =
        isVisibleChange(event, outcome, step.after.world) && !isCollection(event, outcome);
      const follows = (change?.eventIndex ?? stoppedAt) === step.eventIndex - 1;
      if (isChange || (follows && hasMessageInFlight(before.world))) change = step;
    }
    if (milestone === 'repeat') [change, repeat] = [last, repeat ?? last];

    const isQuiet = eventIndex >= (change?.eventIndex ?? stoppedAt) + MAX_ROUTINE_EVENTS;
    const isAwaited = () => hasBusyClient(after.world) && !findClusterObstacle(after);
    const isFutile =
      change === last &&
      eventIndex >= stoppedAt + MAX_ROUTINE_EVENTS &&
      (eventIndex >= stoppedAt + MAX_RETRYING_EVENTS || !isAwaited());
    if (!(isQuiet || isFutile) || eventIndex < length) continue;
    if (cursor.isScriptOver(eventIndex, after)) {
      if (change) yield { step: (isFutile && repeat) || change, milestone: null, isFutile };
      return;
    }
    yield { step: last, milestone: null };
    [change, repeat, stoppedAt] = [undefined, undefined, eventIndex];
  }
  if (change) yield { step: change, milestone: null };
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
