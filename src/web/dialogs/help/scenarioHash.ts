import type { Scenario } from '#engine/scenario/format/index';
import { runToVerdict } from '#engine/scenario/verdict';

/** The hash of the event log without user actions, as printed by `npm run scenario`. */
export function computeScenarioRunHash(scenario: Scenario): string {
  return runToVerdict(scenario).hash;
}
