import type { BranchStep } from '../branches/branch';
import { isExternalEvent } from '../branches/externalEvents';
import type { RunSource } from '../explanation/recentEvents';
import type { BranchRecords } from '../indexes/branchRecords';
import { createRunTraceBuilder } from '../indexes/runTrace';
import type { CurrentBranchReader } from '../session';
import { hasMessageInFlight, isCollection, isVisibleChange } from './visibleChanges';

/** The run as it will be at rest if the user does nothing. It is simulated, and never recorded. */
export interface Forecast extends RunSource {
  readonly records: BranchRecords;
}

/** A run that takes longer to rest has no forecast. */
const MAX_STEPS = 500;
/** After this many routine events per server, the run counts as resting. */
const QUIET_STEPS_PER_SERVER = 20;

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
        steps[index - start.eventIndex - 1]?.event !== records.eventAt(index),
    )
  );
}

function simulate(record: CurrentBranchReader, start: RunSource): Attempt {
  const { run } = record.getCurrentRun();
  const quiet = QUIET_STEPS_PER_SERVER * start.snapshot.world.nodes.length;
  const steps: BranchStep[] = [];
  let length = 0;
  for (const step of record.stepsAfter(start.eventIndex)) {
    if (steps.length >= length + quiet) break;
    if (steps.length === MAX_STEPS) return { start, steps, forecast: null };
    const { event, outcome, before, after } = step;
    // The next request gets a picture of its own.
    if (after.facts.calls.length > before.facts.calls.length) break;
    // A fault that a what-if has kept is part of it.
    if (isExternalEvent(event, before.world) && !start.trace.actions.includes(step.eventIndex))
      break;
    steps.push(step);
    // As in autoplay, the run rests after its last change, once nothing is in flight.
    const isChange = isVisibleChange(event, outcome, after.world) && !isCollection(event, outcome);
    const isArriving = length === steps.length - 1 && hasMessageInFlight(before.world);
    if (isChange || isArriving) length = steps.length;
  }
  steps.length = length;
  const trace = createRunTraceBuilder(run, start);
  for (const { eventIndex, event, outcome, after } of steps)
    trace.append(eventIndex, event, outcome, after.world);
  const getStep = (eventIndex: number): BranchStep | undefined =>
    steps[eventIndex - start.eventIndex - 1];
  const forecast = {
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
