import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario } from '../format/index.ts';
import { createRun, type Run, type Snapshot } from '../run.ts';
import { findDeviation } from '../sharing/deviations.ts';
import type { RunPath } from '../sharing/replay.ts';

/**
 * A point in a run, together with the path of events that leads to it. It describes where a search
 * starts, or what a search has found.
 */
export interface RunPoint {
  readonly run: Run;
  readonly path: RunPath;
  readonly snapshot: Snapshot;
}

export const hasHarm = ({ snapshot }: RunPoint): boolean =>
  snapshot.violations.some(({ kind }) => kind === 'outcome');

/**
 * The maximum number of events that `playUntilHarm` plays. It ends a script that never finishes
 * because additional bugs are enabled.
 */
const MAX_EVENTS = 2000;

/**
 * Plays a script until it ends or causes harm (a wrong outcome, such as two chosen values). Steps
 * that a bug makes impossible are skipped.
 */
export function playUntilHarm(scenario: Scenario): RunPoint {
  const run = createRun(scenario, { lenient: true });
  let point: RunPoint = { run, path: { deviations: [], length: 0 }, snapshot: run.initial };
  while (!run.isFinished(point.snapshot) && !hasHarm(point) && point.path.length < MAX_EVENTS) {
    const event = run.next(point.snapshot);
    if (!event) break;
    point = advance(point, event);
  }
  return point;
}

/** Applies one more event to a point in a run, and returns the resulting point. */
export function advance({ run, path, snapshot }: RunPoint, event: ClusterEvent): RunPoint {
  const deviation = findDeviation(run, snapshot, event, path.length);
  const deviations = deviation ? [...path.deviations, deviation] : path.deviations;
  const after = run.step(snapshot, event).state;
  return { run, path: { deviations, length: path.length + 1 }, snapshot: after };
}
