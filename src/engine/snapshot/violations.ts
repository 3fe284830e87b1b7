import type { Violation } from '#protocols/api/properties/property';
import { type PhraseOrString, toPhrase } from '#protocols/shared/phrase';
import { findPropertyById } from '../safety/properties/lookup.ts';
import type { Scenario } from '../scenario/format/index.ts';
import type { Snapshot } from '../scenario/run.ts';
import { isExperiment } from '../scenario/runKinds.ts';

/** If a broken rule went on to do harm of its own, returns that. */
export function findViolation(snapshot: Snapshot, property: string): Violation | null {
  return snapshot.violations.findLast((one) => one.property === property) ?? null;
}

/** Falls back to the id for an unknown property. */
export function getPropertyStatement(property: string): PhraseOrString {
  const known = findPropertyById(property);
  return known ? toPhrase(known.says) : property;
}

/** Whether an experiment's caption has asked to be the only notice of the violation. */
export function hidesViolation(scenario: Scenario, { cue }: Snapshot): boolean {
  const caption = scenario.script[cue.saying ?? -1];
  const hidden = caption?.verb === 'say' ? (caption.arg.hide ?? []) : [];
  return isExperiment(scenario) && hidden.includes('violation');
}
