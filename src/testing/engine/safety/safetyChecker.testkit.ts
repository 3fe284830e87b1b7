import type { HistoryVariables } from '#engine/safety/recordFacts';
import { createSafetyChecker } from '#engine/safety/safetyChecker';
import type { Violation } from '#protocols/api/properties/property';
import type { ObservedStep } from '#protocols/api/world';
import { getProtocolOf } from '#protocols/registry/protocols';

/** The violations so far, with those of this step added. */
export function checkStep(
  violations: readonly Violation[],
  step: ObservedStep,
  facts: HistoryVariables,
): readonly Violation[] {
  const server = step.after.nodes.find(({ state }) => state)?.state;
  const one = createSafetyChecker(server ? getProtocolOf(server).name : 'basic', true);
  return one.step({ ...one.initial, violations }, step, facts).violations;
}
