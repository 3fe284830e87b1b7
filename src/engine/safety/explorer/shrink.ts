import { replayLeniently } from './replay.ts';
import type { StateSpace } from './stateSpace.ts';
import type { SearchHit } from './sweep.ts';

/**
 * Shortens a path by removing chunks while it still reaches the same violation or goal. Chunks get
 * smaller until no single step can be removed.
 */
export interface Shrinker {
  /** Tries to remove one chunk. Returns false when there is nothing left to try. */
  advance(): boolean;
  readonly hit: SearchHit;
}

export function createShrinker<A>(space: StateSpace<A>, found: SearchHit): Shrinker {
  let hit = found;
  let size = Math.max(1, found.codes.length >> 1);
  /** The end index of the next chunk to remove. It moves from the end of the path to its start. */
  let end = found.codes.length;
  let hasShrunk = false;

  function nextPass(): boolean {
    if (size === 1 && !hasShrunk) return false;
    size = Math.max(1, size >> 1);
    end = hit.codes.length;
    hasShrunk = false;
    return true;
  }

  return {
    advance() {
      if (end <= 0 && !nextPass()) return false;
      const from = Math.max(0, end - size);
      const codes = [...hit.codes.slice(0, from), ...hit.codes.slice(end)];
      const shorter =
        hit.codes.length === 0 ? null : replayLeniently(space, { ...hit, codes }, hit.property);
      if (shorter !== null) {
        hit = { ...hit, codes: shorter };
        hasShrunk = true;
      }
      end = Math.min(from, hit.codes.length);
      return true;
    },
    get hit() {
      return hit;
    },
  };
}
