/**
 * The fingerprints seen so far. Uses open addressing in typed arrays, because `Set` and `Map` are
 * limited to 2^24 entries and need several times more memory.
 */
export interface VisitedSet {
  readonly size: number;
  readonly bytes: number;
  /** Bytes that must be allocated to fit this many more entries; usually 0. */
  growthFor(more: number): number;
  reserve(more: number): void;
  has(high: number, low: number): boolean;
  /**
   * Adds a fingerprint, and returns false if it was already present. Capacity must have been
   * reserved with `reserve`.
   */
  add(high: number, low: number): boolean;
}

const INITIAL_CAPACITY = 1 << 10;
const MAX_LOAD_FACTOR = 0.7;

export function createVisitedSet(): VisitedSet {
  let mask = INITIAL_CAPACITY - 1;
  let highs = new Int32Array(INITIAL_CAPACITY);
  let lows = new Int32Array(INITIAL_CAPACITY);
  let size = 0;

  /** The fingerprint's index, or the empty index where it belongs. */
  function findIndex(high: number, low: number): number {
    let at = high & mask;
    while ((highs[at] as number) !== high || (lows[at] as number) !== low) {
      if (((highs[at] as number) | (lows[at] as number)) === 0) return at;
      at = (at + 1) & mask;
    }
    return at;
  }

  function capacityFor(count: number): number {
    let capacity = mask + 1;
    while (count > capacity * MAX_LOAD_FACTOR) capacity *= 2;
    return capacity;
  }

  function resize(capacity: number): void {
    const [oldHighs, oldLows] = [highs, lows];
    mask = capacity - 1;
    highs = new Int32Array(capacity);
    lows = new Int32Array(capacity);
    for (let i = 0; i < oldHighs.length; i++) {
      const [high, low] = [oldHighs[i] as number, oldLows[i] as number];
      if ((high | low) === 0) continue;
      const at = findIndex(high, low);
      highs[at] = high;
      lows[at] = low;
    }
  }

  return {
    get size() {
      return size;
    },
    get bytes() {
      return highs.byteLength + lows.byteLength;
    },
    growthFor(more) {
      const capacity = capacityFor(size + more);
      return capacity === mask + 1 ? 0 : capacity * 8;
    },
    reserve(more) {
      const capacity = capacityFor(size + more);
      if (capacity !== mask + 1) resize(capacity);
    },
    has(high, low) {
      return (
        ((highs[findIndex(high, low)] as number) | (lows[findIndex(high, low)] as number)) !== 0
      );
    },
    add(high, low) {
      const at = findIndex(high, low);
      if (((highs[at] as number) | (lows[at] as number)) !== 0) return false;
      highs[at] = high;
      lows[at] = low;
      size++;
      return true;
    },
  };
}
