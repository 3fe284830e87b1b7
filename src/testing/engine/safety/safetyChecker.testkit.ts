import type { HistoryVariables } from '#engine/safety/recordFacts';
import { createSafetyChecker } from '#engine/safety/safetyChecker';
import type { Violation } from '#protocols/api/properties/property';
import type { ObservedStep } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';

/** Checks the safety properties for one step, and returns `violations` with any new ones added. */
export function checkStep(
  violations: readonly Violation[],
  step: ObservedStep,
  facts: HistoryVariables,
): readonly Violation[] {
  const server = step.after.nodes.find(({ state }) => state)?.state;
  const one = createSafetyChecker(server ? getProtocolOf(server).name : 'basic', true);
  return one.step({ ...one.initial, violations }, step, facts).violations;
}
