import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import type { ItfState } from './projection.ts';
import { toCanonicalItfString } from './values.ts';

/**
 * Returns a hash of a trace's states, for comparing traces. Equal lists of states have equal
 * hashes.
 */
export function digestItfStates(states: Iterable<ItfState>): string {
  let digest = EMPTY_DIGEST;
  for (const state of states) {
    const parts = [...state].map(
      ([name, value]) => `${JSON.stringify(name)}=${toCanonicalItfString(value)}`,
    );
    digest = updateDigest(digest, parts.sort().join('\n'));
  }
  return digestToHex(digest);
}
