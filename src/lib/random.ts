/**
 * Keyed randomness: each random value is a pure function of a seed and a key, so removing one draw
 * does not affect any other. Uses only integer arithmetic, so results are identical in Node and in
 * every browser.
 */

const GOLDEN = 0x9e3779b9;

/** One round of mixing a 32-bit word into a 32-bit hash (murmur3's body). */
function mix(hash: number, word: number): number {
  let k = Math.imul(word, 0xcc9e2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b873593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe6546b64) | 0;
}

/** Murmur3's finalizer: every input bit affects every output bit. */
function finalize(hash: number): number {
  let h = hash;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

function mixText(hash: number, text: string): number {
  let h = mix(hash, text.length);
  for (let i = 0; i < text.length; i++) h = mix(h, text.charCodeAt(i));
  return h;
}

/** A 32-bit unsigned hash of the parts, in order. Numbers are taken modulo 2^32. */
export function keyedHash(...parts: readonly (number | string)[]): number {
  let hash = GOLDEN;
  for (const part of parts)
    hash = typeof part === 'string' ? mixText(hash, part) : mix(hash, part | 0);
  return finalize(hash);
}

/** Maps a 32-bit hash uniformly to an integer from `low` to `high`, inclusive. */
export function randomIntBetween(hash: number, low: number, high: number): number {
  return low + Math.floor((hash / 0x1_0000_0000) * (high - low + 1));
}

/** Maps a 32-bit hash to true with the given probability (0..1, rounded to millionths). */
export function randomChance(hash: number, probability: number): boolean {
  if (probability <= 0) return false;
  return randomIntBetween(hash, 0, 999_999) < Math.round(probability * 1_000_000);
}
