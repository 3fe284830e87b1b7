import type { Violation } from '#protocols/api/properties/property';
import { type PhraseOrString, toPhrase } from '#protocols/shared/phrase';
import { findPropertyById } from '../safety/properties/lookup.ts';
import type { Scenario } from '../scenario/format/index.ts';
import type { Snapshot } from '../scenario/run.ts';
import { isExperiment } from '../scenario/runKinds.ts';

/**
 * Returns the latest violation of a property, or null. If a broken rule later caused a wrong
 * outcome under the same property, that outcome is therefore the one returned.
 */
export function findViolation(snapshot: Snapshot, property: string): Violation | null {
  return snapshot.violations.findLast((one) => one.property === property) ?? null;
}

/**
 * Returns the sentence that states a safety property, or the id itself if the property is unknown.
 */
export function getPropertyStatement(property: string): PhraseOrString {
  const known = findPropertyById(property);
  return known ? toPhrase(known.says) : property;
}

/**
 * Whether the current caption of an experiment (a scripted demonstration) hides the usual notice of
 * a safety violation, so that the caption alone reports it.
 */
export function hidesViolation(scenario: Scenario, { cue }: Snapshot): boolean {
  const caption = scenario.script[cue.saying ?? -1];
  const hidden = caption?.verb === 'say' ? (caption.arg.hide ?? []) : [];
  return isExperiment(scenario) && hidden.includes('violation');
}
