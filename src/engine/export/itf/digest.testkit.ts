import { digestToHex, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import type { ItfState } from './projection.ts';
import { toCanonicalItfString } from './values.ts';

/** Used to compare traces: equal lists of states give equal digests. */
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
