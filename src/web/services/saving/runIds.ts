import type { Scenario } from '#engine/scenario/format/index';
import { randomId } from '../browser';

// A run has no address of its own. Its id is stored both with the saved run and in the browser's
// history entries, so that Back can tell after a reload whether an entry's run is the saved one.

/** Stands for the id of a run or history entry that an earlier release stored without one. */
export const UNKNOWN_RUN_ID = 'unknown';

/** Keyed by the scenario object, which a run keeps when it is replayed. */
const ids = new WeakMap<Scenario, string>();

export function getRunId(scenario: Scenario): string {
  const id = ids.get(scenario) ?? randomId();
  ids.set(scenario, id);
  return id;
}

export function setRunId(scenario: Scenario, id: string): void {
  ids.set(scenario, id);
}
