/** A growable list of 32-bit integers. */
export interface IntList {
  readonly length: number;
  readonly bytes: number;
  /** Bytes that must be allocated to fit this many more values; usually 0. */
  growthFor(more: number): number;
  push(value: number): void;
  pop(): number;
  at(index: number): number;
  cut(length: number): void;
}

const INITIAL_CAPACITY = 1 << 10;
const GROWTH = 1.5;

export function createIntList(): IntList {
  let values = new Int32Array(INITIAL_CAPACITY);
  let length = 0;

  function capacityFor(more: number): number {
    const wanted = length + more;
    if (wanted <= values.length) return values.length;
    return Math.ceil(Math.max(wanted, values.length * GROWTH));
  }

  return {
    get length() {
      return length;
    },
    get bytes() {
      return values.byteLength;
    },
    growthFor(more) {
      const capacity = capacityFor(more);
      return capacity === values.length ? 0 : capacity * values.BYTES_PER_ELEMENT;
    },
    push(value) {
      if (length === values.length) {
        const old = values;
        values = new Int32Array(capacityFor(1));
        values.set(old);
      }
      values[length++] = value;
    },
    pop: () => values[--length] as number,
    at: (index) => values[index] as number,
    cut(to) {
      length = to;
    },
  };
}
