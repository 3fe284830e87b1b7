import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario } from '../format/index.ts';
import { createRun, type Run, type Snapshot } from '../run.ts';
import { findDeviation } from '../sharing/deviations.ts';
import type { RunPath } from '../sharing/replay.ts';

/** A moment of a run, with the way there: where a search starts, or what it has found. */
export interface RunPoint {
  readonly run: Run;
  readonly path: RunPath;
  readonly snapshot: Snapshot;
}

export const hasHarm = ({ snapshot }: RunPoint): boolean =>
  snapshot.violations.some(({ kind }) => kind === 'outcome');

/** Ends a script that other bugs keep from finishing. */
const MAX_EVENTS = 2000;

/** Plays a script until it ends or does harm. Steps that a bug makes impossible are skipped. */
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

/** The point after one more event. */
export function advance({ run, path, snapshot }: RunPoint, event: ClusterEvent): RunPoint {
  const deviation = findDeviation(run, snapshot, event, path.length);
  const deviations = deviation ? [...path.deviations, deviation] : path.deviations;
  const after = run.step(snapshot, event).state;
  return { run, path: { deviations, length: path.length + 1 }, snapshot: after };
}
