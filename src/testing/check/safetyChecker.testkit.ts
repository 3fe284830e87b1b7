import type { HistoryVariables } from '../../check/recordFacts';
import { createSafetyChecker } from '../../check/safetyChecker';
import type { Violation } from '../../protocol-api/properties/property';
import type { ObservedStep } from '../../protocol-api/world';
import { getProtocolOf } from '../../protocols/registry';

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
