import { type Digest, EMPTY_DIGEST, updateDigest } from '#lib/digest';
import { keyedHash } from '#lib/random';
import type { Fingerprint } from './stateSpace.ts';

/**
 * Returns the fingerprint of one part of a state. A state's fingerprint is the sum of its parts'
 * fingerprints, with each 32-bit half summed separately, so it does not depend on the order of
 * messages and can be updated incrementally. The parts must be well mixed, because with a plain
 * digest, differences between similar texts could cancel out.
 */
export function partFingerprint(kind: string, text: string): Fingerprint {
  return mixed(updateDigest(updateDigest(EMPTY_DIGEST, kind), text));
}

/** Hashes three 32-bit words into one. */
export function mixWords(seed: number, a: number, b: number): number {
  let h = Math.imul(seed ^ Math.imul(a, 0xcc9e2d51), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 15) ^ Math.imul(b, 0x1b873593), 0x9e3779b1);
  h = Math.imul(h ^ (h >>> 16), 0xc2b2ae35);
  return h ^ (h >>> 15);
}

function mixed({ high, low }: Digest): Fingerprint {
  return { high: keyedHash(1, high, low) | 0, low: keyedHash(2, low, high) | 0 };
}

/**
 * Replaces the all-zero fingerprint with a nonzero one, because zero marks an empty entry in the
 * visited set.
 */
export function ensureNonZero({ high, low }: Fingerprint): Fingerprint {
  return { high, low: (high | low) === 0 ? 1 : low };
}
