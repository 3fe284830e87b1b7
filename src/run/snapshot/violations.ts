import { findPropertyById } from '../../check/properties/lookup';
import { type PhraseOrString, toPhrase } from '../../paxos/phrase';
import type { Violation } from '../../protocol-api/properties/property';
import type { Snapshot } from '../../scenario/run';

/** If a broken rule went on to do harm of its own, returns that. */
export function findViolation(snapshot: Snapshot, property: string): Violation | null {
  return snapshot.violations.findLast((one) => one.property === property) ?? null;
}

/** Falls back to the id for an unknown property. */
export function getPropertyStatement(property: string): PhraseOrString {
  const known = findPropertyById(property);
  return known ? toPhrase(known.says) : property;
}
