import { mixWords, partFingerprint } from '../fingerprint.ts';
import type { Fingerprint } from '../stateSpace.ts';
import { createPairMap } from '../tables/pairMap.ts';
import type { Fingerprinter } from './fingerprinter.ts';

/** Assigns ids to values, starting at 0. Equal plain data gets the same id. */
export interface Interner<T> {
  readonly size: number;
  /** Memory use, excluding the values themselves. */
  readonly bytes: number;
  intern(value: T): number;
  /** Returns the value's id, or -1 if the value was never interned. */
  find(value: T): number;
  value(id: number): T;
  /**
   * `high` and `low` return the two halves of the fingerprint of the value with this id. They
   * depend only on the value, not on the order of insertion.
   */
  high(id: number): number;
  low(id: number): number;
}

const ENTRY_BYTES = 64;

/**
 * Creates a table that assigns ids to values. It compares values only by fingerprint, because a
 * collision would merge the states that contain them anyway.
 * @param kind a name that is mixed into the fingerprints, so that equal values of different kinds
 *   get different fingerprints
 */
export function createInterner<T>(kind: string, fingerprinter: Fingerprinter): Interner<T> {
  const role = partFingerprint('role', kind);
  const byIdentity = new WeakMap<object, number>();
  const byFingerprint = createPairMap();
  const values: T[] = [];
  const highs: number[] = [];
  const lows: number[] = [];

  function fingerprint(value: T): Fingerprint {
    const { high, low } = fingerprinter.of(value);
    return { high: mixWords(role.high, high, low), low: mixWords(role.low, low, high) };
  }

  function add(value: T, { high, low }: Fingerprint): number {
    highs.push(high);
    lows.push(low);
    byFingerprint.add(high, low, values.length);
    return values.push(value) - 1;
  }

  function idOf(value: T): number {
    const print = fingerprint(value);
    const id = byFingerprint.get(print.high, print.low);
    return id >= 0 ? id : add(value, print);
  }

  return {
    get size() {
      return values.length;
    },
    get bytes() {
      return byFingerprint.bytes + ENTRY_BYTES * values.length;
    },
    intern(value) {
      if (typeof value !== 'object' || value === null) return idOf(value);
      const seen = byIdentity.get(value);
      if (seen !== undefined) return seen;
      const id = idOf(value);
      byIdentity.set(value, id);
      return id;
    },
    find(value) {
      const { high, low } = fingerprint(value);
      return byFingerprint.get(high, low);
    },
    value: (id) => values[id] as T,
    high: (id) => highs[id] as number,
    low: (id) => lows[id] as number,
  };
}
