import { isJsonEqual } from '../../lib/json';
import type { RunSource } from '../../narration/facts/recentEvents';
import { getStopsUntilRest } from '../../narration/stops/rest';
import type { BranchStep } from '../../run/history/branch';
import type { BranchRecords } from '../../run/history/branchRecords';
import { isAction } from '../../run/history/externalEvents';
import { createRunTraceBuilder } from '../../run/history/runTrace';
import type { Run } from '../../scenario/run';
import type { CurrentBranchReader } from '../state/currentBranchReader';

/** The run as it will be at rest if the user does nothing. It is simulated, and never recorded. */
export interface Forecast extends RunSource {
  readonly records: BranchRecords;
  readonly run: Run;
}

/** A run that takes longer to rest has no forecast. */
const MAX_STEPS_TO_REST = 400;
/** The further steps show whether it stays at rest. */
const MAX_STEPS = MAX_STEPS_TO_REST + 100;

interface Attempt {
  readonly start: RunSource;
  readonly steps: readonly BranchStep[];
  readonly forecast: Forecast | null;
}

const LATEST_ATTEMPTS = new WeakMap<CurrentBranchReader, Attempt>();

/**
 * The same object is returned for as long as the run follows it.
 * @param mayBegin whether to simulate if there is no forecast yet
 */
export function getForecast(
  record: CurrentBranchReader,
  now: RunSource,
  mayBegin: boolean,
): Forecast | null {
  const latest = LATEST_ATTEMPTS.get(record);
  if (latest && isOnCourse(latest, now)) return latest.forecast;
  if (!mayBegin) return null;
  const attempt = simulate(record, now);
  LATEST_ATTEMPTS.set(record, attempt);
  return attempt.forecast;
}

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

/** The steps after the cursor that belong in the current picture. */
function readAhead(record: CurrentBranchReader, start: RunSource): BranchStep[] {
  const steps: BranchStep[] = [];
  for (const step of record.stepsAfter(start.eventIndex)) {
    // The next request gets a picture of its own, but a fault that a what-if has kept is part of this one.
    const beginsRequest = step.after.facts.calls.length > step.before.facts.calls.length;
    const isUnknownAction = isAction(step) && !start.trace.actions.includes(step.eventIndex);
    const isUsers = (beginsRequest || isUnknownAction) && !step.experiment;
    if (isUsers || steps.length === MAX_STEPS) break;
    steps.push(step);
  }
  return steps;
}

/** The event at which the run rests, if it ends with these steps. */
function findRest(
  record: CurrentBranchReader,
  eventIndex: number,
  ahead: readonly BranchStep[],
): number {
  function* stepsAfter(from: number): Generator<BranchStep> {
    for (const step of record.stepsAfter(from)) {
      if (step.eventIndex > eventIndex) break;
      yield step;
    }
    yield* ahead;
  }
  const cursor = { ...record, eventIndex, stepsAfter, length: eventIndex + ahead.length + 1 };
  return [...getStopsUntilRest(cursor)].at(-1)?.step.eventIndex ?? eventIndex;
}

function simulate(record: CurrentBranchReader, start: RunSource): Attempt {
  const { run } = record.getCurrentRun();
  const steps = readAhead(record, start);
  const length = findRest(record, start.eventIndex, steps) - start.eventIndex;
  if (length > MAX_STEPS_TO_REST) return { start, steps, forecast: null };
  steps.length = length;
  const trace = createRunTraceBuilder(run, start);
  for (const { eventIndex, event, outcome, after } of steps)
    trace.append(eventIndex, event, outcome, after);
  const getStep = (eventIndex: number): BranchStep | undefined =>
    steps[eventIndex - start.eventIndex - 1];
  const forecast = {
    run,
    trace: trace.snapshot(),
    eventIndex: start.eventIndex + length,
    snapshot: steps.at(-1)?.after ?? start.snapshot,
    records: {
      eventAt: (index: number) => getStep(index)?.event ?? record.eventAt(index),
      recordAt: (index: number) => getStep(index)?.outcome ?? record.recordAt(index),
      snapshotAt: (index: number) => getStep(index)?.after ?? record.snapshotAt(index),
    },
  };
  return { start, steps, forecast };
}
