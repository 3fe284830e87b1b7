import type { Scenario } from '#engine/scenario/format/index';
import { runToVerdict } from '#engine/scenario/verdict';

/**
 * Plays the scenario without any user actions and returns the hash of its event log, as `npm run
 * scenario` prints it.
 */
export function computeScenarioRunHash(scenario: Scenario): string {
  return runToVerdict(scenario).hash;
}
