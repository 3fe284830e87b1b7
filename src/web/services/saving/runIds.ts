import type { Run } from '#engine/scenario/run';
import { randomId } from '../browser';
import type { RecordTarget } from '../recordStorage';

// A run has no address of its own. Its id is the key of its record, and is in the browser's history
// entries, so that Back finds the run after a reload.

/** Stands for the id of a run or history entry that an earlier release stored without one. */
export const UNKNOWN_RUN_ID = 'unknown';

const targets = new WeakMap<Run, RecordTarget>();

/** The record that the run is saved to. */
export function getRunTarget(run: Run): RecordTarget {
  const target = targets.get(run) ?? { id: randomId(), revision: null };
  targets.set(run, target);
  return target;
}

export function setRunTarget(run: Run, target: RecordTarget): void {
  targets.set(run, target);
}
