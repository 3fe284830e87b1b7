import type { StateRow } from '../stateSpace.ts';

/**
 * Stores rows (states encoded as integers) in one growable typed array. It uses 16-bit elements for
 * as long as all values fit.
 */
export interface RowStore {
  /** Total number of integers stored. */
  readonly length: number;
  readonly bytes: number;
  /** Bytes that must be allocated to fit this many more integers; usually 0. */
  growthFor(ids: number): number;
  push(row: StateRow): void;
  read(from: number, to: number, out: StateRow): void;
  /** Shortens the store to `length` integers, but keeps the allocated memory. */
  truncate(length: number): void;
}

const INITIAL_CAPACITY = 1 << 12;
const GROWTH = 1.5;
const SHORT_LIMIT = 0x10000;

export function createRowStore(): RowStore {
  let ids: Uint16Array | Uint32Array = new Uint16Array(INITIAL_CAPACITY);
  let length = 0;

  function capacityFor(more: number): number {
    const wanted = length + more;
    return wanted <= ids.length ? ids.length : Math.ceil(Math.max(wanted, ids.length * GROWTH));
  }

  function reserve(more: number): void {
    const capacity = capacityFor(more);
    if (capacity === ids.length) return;
    const old = ids;
    ids = old instanceof Uint16Array ? new Uint16Array(capacity) : new Uint32Array(capacity);
    ids.set(old.subarray(0, length));
  }

  /** Switches to 32-bit elements, copying everything including the partly written row. */
  function widen(): void {
    ids = Uint32Array.from(ids);
  }

  return {
    get length() {
      return length;
    },
    get bytes() {
      return ids.byteLength;
    },
    growthFor(more) {
      const capacity = capacityFor(more);
      return capacity === ids.length ? 0 : capacity * ids.BYTES_PER_ELEMENT;
    },
    push(row) {
      reserve(row.length);
      for (let i = 0; i < row.length; i++) {
        const id = row.ids[i] as number;
        if (id >= SHORT_LIMIT && ids.BYTES_PER_ELEMENT === 2) widen();
        ids[length + i] = id;
      }
      length += row.length;
    },
    read(from, to, out) {
      if (out.ids.length < to - from) out.ids = new Uint32Array(2 * (to - from));
      for (let i = from; i < to; i++) out.ids[i - from] = ids[i] as number;
      out.length = to - from;
    },
    truncate(to) {
      length = to;
    },
  };
}
