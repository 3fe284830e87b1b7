import { isJsonEqual } from '#lib/json';
import { noteCopy } from '../../history/appendOnlyIndex.ts';
import type { BranchStep } from '../../history/branch.ts';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { isAction } from '../../history/externalEvents.ts';
import { createRunTraceBuilder } from '../../history/runTrace.ts';
import { hasMessageInFlight, MAX_ROUTINE_EVENTS } from '../../history/visibleChanges.ts';
import type { RunSource } from '../../narration/facts/recentEvents.ts';
import { isStopToPlay } from '../../narration/stops/rest.ts';
import { getStops, type Stop } from '../../narration/stops/stops.ts';
import type { Run } from '../../scenario/run.ts';
import type { CurrentBranchReader } from '../state/currentBranchReader.ts';

/**
 * The run as it will be once it becomes idle, if the user does nothing. It is simulated ahead so
 * that the timeline can be laid out in advance, and is never recorded in the branch.
 */
export interface Forecast extends RunSource {
  readonly records: BranchRecords;
  readonly run: Run;
  /** The points at which *Next phase* pauses, from the latest request on. */
  readonly stops: readonly Stop[];
  /** The event at which playback rests. A forecast for steps may end before or after it. */
  readonly restsAt: number;
}

/**
 * The maximum number of events that a forecast covers. A run that takes longer to become idle has
 * a forecast only while the user steps through it.
 */
const MAX_STEPS_TO_REST = 400;
/**
 * The maximum number of events to simulate for a forecast. Those beyond `MAX_STEPS_TO_REST` only
 * show whether the run stays idle or keeps retrying in vain.
 */
const MAX_STEPS = MAX_STEPS_TO_REST + MAX_ROUTINE_EVENTS;
/** The number of events that a forecast covers if the user steps through a run that has no end in sight. */
const STEPS_WITHOUT_REST = 60;

/**
 * When a forecast is simulated. `ifKnown` only returns one that exists, and `always` simulates one
 * if necessary. So does `forSteps`, which also looks a little ahead in a run that does not become
 * idle, such as a livelock, because *Step* goes on where playback rests.
 */
export type ForecastUse = 'ifKnown' | 'always' | 'forSteps';

/**
 * The lists in a run's trace that grow with the run and have cached indexes. A forecast's copies of
 * them must reuse those indexes rather than rebuild them.
 */
const LONG_LISTS = ['messages', 'notables', 'slotEvents', 'attempts', 'choices'] as const;

interface Attempt {
  readonly start: RunSource;
  readonly steps: readonly BranchStep[];
  readonly forecast: Forecast | null;
  /** Whether the forecast ends at an arbitrary event, and so serves only steps. */
  readonly isCutOff?: boolean;
}

const LATEST_ATTEMPTS = new WeakMap<CurrentBranchReader, Attempt>();

/**
 * Returns the run as it will be once it becomes idle, or null if that is not known. It returns the
 * same object for as long as the run follows that forecast.
 */
export function getForecast(
  record: CurrentBranchReader,
  now: RunSource,
  use: ForecastUse,
): Forecast | null {
  const latest = LATEST_ATTEMPTS.get(record);
  const isUsable = use === 'forSteps' ? latest?.forecast : !latest?.isCutOff;
  if (latest && isUsable && isOnCourse(latest, now)) return latest.forecast;
  if (latest?.forecast && use === 'forSteps' && isLaterInRequest(latest.start, now))
    return latest.forecast;
  if (use === 'ifKnown') return null;
  const attempt = simulate(record, now, use);
  LATEST_ATTEMPTS.set(record, attempt);
  return attempt.forecast;
}

/** Whether `start` lies shortly after `now` in the same request, as it does after *Step back*. */
const isLaterInRequest = (start: RunSource, now: RunSource): boolean =>
  start.trace.messages === now.trace.messages &&
  start.snapshot.facts.calls.length === now.snapshot.facts.calls.length &&
  now.eventIndex < start.eventIndex &&
  now.eventIndex > start.eventIndex - STEPS_WITHOUT_REST;

function isOnCourse(
  { start, steps }: Attempt,
  { eventIndex, snapshot, trace, records }: RunSource,
): boolean {
  if (eventIndex === start.eventIndex) return snapshot === start.snapshot;
  const expected = steps[eventIndex - start.eventIndex - 1]?.after;
  return (
    expected?.world.now === snapshot.world.now &&
    expected.world.sent === snapshot.world.sent &&
    expected.facts.calls.length === snapshot.facts.calls.length &&
    start.trace.messages === trace.messages &&
    !trace.actions.some(
      (index) =>
        index > start.eventIndex &&
        index <= eventIndex &&
        !isJsonEqual(steps[index - start.eventIndex - 1]?.event, records.eventAt(index)),
    )
  );
}

/**
 * Yields the events after the cursor that belong in the current timeline. It stops at the user's
 * next request or action, or after `limit` events.
 */
function* readAhead(
  record: CurrentBranchReader,
  start: RunSource,
  limit = MAX_STEPS,
): Generator<BranchStep> {
  for (const step of record.stepsAfter(start.eventIndex)) {
    // The next request gets a timeline of its own, but a fault that a what-if repeats is part of
    // this one.
    const beginsRequest = step.after.facts.calls.length > step.before.facts.calls.length;
    const isUnknownAction = isAction(step) && !start.trace.actions.includes(step.eventIndex);
    const isUsers = (beginsRequest || isUnknownAction) && !step.experiment;
    if (isUsers || step.eventIndex > start.eventIndex + limit) return;
    yield step;
  }
}

/**
 * Returns the points around the cursor at which *Next phase* pauses, and the events after the
 * cursor that had to be simulated to find the last of them.
 */
function findStopsAhead(
  record: CurrentBranchReader,
  start: RunSource,
): { readonly stops: readonly Stop[]; readonly steps: readonly BranchStep[] } {
  const { eventIndex, trace } = start;
  const steps: BranchStep[] = [];
  function* stepsAfter(from: number): Generator<BranchStep> {
    for (const step of record.stepsAfter(from)) {
      if (step.eventIndex > eventIndex) break;
      yield step;
    }
    for (const step of readAhead(record, start)) {
      steps.push(step);
      yield step;
    }
  }
  const cursor = {
    ...record,
    eventIndex,
    stepsAfter,
    length: Math.max(eventIndex, trace.actions.at(-1) ?? 0),
    // What a script does after a long wait is too far away to belong in this picture.
    isScriptOver: () => true,
  };
  return { stops: [...getStops(cursor)], steps };
}

function simulate(record: CurrentBranchReader, start: RunSource, use: ForecastUse): Attempt {
  const { run } = record.getCurrentRun();
  const { stops, steps: read } = findStopsAhead(record, start);
  const rest = stops.findLast((stop) => isStopToPlay(stop, start.eventIndex));
  const length = rest ? rest.step.eventIndex - start.eventIndex : 0;
  const isTooFar = length > MAX_STEPS_TO_REST;
  const isBusyAtRest = hasMessageInFlight((rest?.step.after ?? start.snapshot).world);
  const isCutOff =
    use === 'forSteps' && (isTooFar || (isBusyAtRest && length < STEPS_WITHOUT_REST));
  if (isTooFar && !isCutOff) return { start, steps: read, forecast: null };
  const steps = isCutOff
    ? [...readAhead(record, start, STEPS_WITHOUT_REST)]
    : read.slice(0, length);
  const trace = createRunTraceBuilder(run, start);
  const copied = trace.snapshot();
  for (const list of LONG_LISTS) noteCopy<unknown>(copied[list], start.trace[list]);
  for (const { eventIndex, event, outcome, after } of steps)
    trace.append(eventIndex, event, outcome, after);
  const getStep = (eventIndex: number): BranchStep | undefined =>
    steps[eventIndex - start.eventIndex - 1];
  const forecast = {
    run,
    stops,
    restsAt: start.eventIndex + length,
    trace: trace.snapshot(),
    eventIndex: start.eventIndex + steps.length,
    snapshot: steps.at(-1)?.after ?? start.snapshot,
    records: {
      eventAt: (index: number) => getStep(index)?.event ?? record.eventAt(index),
      recordAt: (index: number) => getStep(index)?.outcome ?? record.recordAt(index),
      snapshotAt: (index: number) => getStep(index)?.after ?? record.snapshotAt(index),
    },
  };
  return { start, steps, forecast, isCutOff };
}
