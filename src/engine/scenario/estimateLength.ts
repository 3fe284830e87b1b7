import type { Scenario } from './format/index.ts';
import { runToVerdict } from './verdict.ts';

/** Runs the script and rounds its event count to two significant digits. */
export function estimateEventCount(scenario: Scenario): number {
  return Number(runToVerdict(scenario).events.toPrecision(2));
}
