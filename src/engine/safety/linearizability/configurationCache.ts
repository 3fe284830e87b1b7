import { createBitSet, writeUint32 } from './bitSet.ts';
import type { RegisterState } from './model.ts';
import type { SearchProblem } from './problem.ts';

/**
 * Lowe's cache of the configurations that the linearizability search has already explored. A
 * configuration is the set of operations linearized so far, the key's value, and whether a pending
 * write is still unobserved.
 */
export interface ConfigurationCache {
  /** Estimated memory use. */
  readonly bytes: number;
  place(operation: number): void;
  undo(operation: number): void;
  /** Records the current configuration and returns whether it is new. */
  isNew(state: RegisterState, unseen: boolean): boolean;
}

/** The estimated memory overhead of each cache entry, excluding the characters of its key. */
const BYTES_PER_ENTRY = 48;
const BYTES_PER_TEXT = 200;

/**
 * Creates the cache of configurations that the linearizability search has explored. It encodes each
 * configuration as a string (16 bits per character), because strings are hashed and compared
 * exactly and quickly.
 */
export function createConfigurationCache({
  completed,
  calls,
  texts,
}: SearchProblem): ConfigurationCache {
  const seen = new Set<string>();
  const finished = createBitSet(completed);
  const pending = createBitSet(calls.length - completed);
  const words = new Uint16Array(2 + finished.maxWrittenLength + pending.maxWrittenLength);
  let bytes = 0;

  function configuration(state: RegisterState, unseen: boolean): string {
    let end = writeUint32(words, 0, 2 * (state + 1) + Number(unseen));
    end = finished.write(words, end);
    end = pending.write(words, end);
    return wordsToString(words, end);
  }

  return {
    get bytes() {
      return bytes + texts.size * BYTES_PER_TEXT;
    },
    place(operation) {
      if (operation < completed) finished.add(operation);
      else pending.add(operation - completed);
    },
    undo(operation) {
      if (operation < completed) finished.remove(operation);
      else pending.remove(operation - completed);
    },
    isNew(state, unseen) {
      const key = configuration(state, unseen);
      const before = seen.size;
      seen.add(key);
      if (seen.size === before) return false;
      bytes += BYTES_PER_ENTRY + 2 * key.length;
      return true;
    },
  };
}

/**
 * How many character codes are passed to one call of `String.fromCharCode`. Many more could exceed
 * the engine's limit on arguments.
 */
const CHUNK = 8192;

function wordsToString(words: Uint16Array, length: number): string {
  let text = '';
  for (let at = 0; at < length; at += CHUNK) {
    text += String.fromCharCode(...words.subarray(at, Math.min(length, at + CHUNK)));
  }
  return text;
}
