const WORD_BITS = 16;
const FULL = 0xffff;

/** A set of small integers with a compact serialized form. */
export interface BitSet {
  add(index: number): void;
  remove(index: number): void;
  /**
   * Writes the set to `out` at `at`, omitting leading full words and trailing empty words. Returns
   * the end offset.
   */
  write(out: Uint16Array, at: number): number;
  readonly maxWrittenLength: number;
}

/**
 * Creates an empty set for the integers below `size`, which records the operations that have been
 * linearized. Those are added roughly in time order, so only a short window of the bits is neither
 * all ones nor all zeros. The serialized set therefore stays small for a history of any length.
 */
export function createBitSet(size: number): BitSet {
  const count = Math.ceil(size / WORD_BITS);
  const words = new Uint16Array(count);
  /** All words before this index are full. */
  let low = 0;
  /** All words from this index on are empty. */
  let high = 0;

  return {
    maxWrittenLength: count + 4,
    add(index) {
      const at = Math.floor(index / WORD_BITS);
      words[at] = (words[at] as number) | (1 << (index % WORD_BITS));
      high = Math.max(high, at + 1);
      while (low < count && words[low] === FULL) low++;
    },
    remove(index) {
      const at = Math.floor(index / WORD_BITS);
      words[at] = (words[at] as number) & ~(1 << (index % WORD_BITS));
      low = Math.min(low, at);
      while (high > 0 && words[high - 1] === 0) high--;
    },
    write(out, at) {
      const length = Math.max(0, high - low);
      let end = writeUint32(out, at, low);
      end = writeUint32(out, end, length);
      for (let i = 0; i < length; i++) out[end++] = words[low + i] as number;
      return end;
    },
  };
}

/** Writes two 16-bit words and returns the end offset. */
export function writeUint32(out: Uint16Array, at: number, value: number): number {
  out[at] = value & FULL;
  out[at + 1] = value >>> WORD_BITS;
  return at + 2;
}
