import { mixWords, partFingerprint } from '../fingerprint.ts';
import type { Fingerprint } from '../stateSpace.ts';

/**
 * Fingerprints plain data, ignoring key order and undefined values. Sub-objects are cached by
 * identity, so a node that shares structure with an earlier one costs only its new parts. This is
 * several times faster than serializing it.
 */
export interface Fingerprinter {
  of(value: unknown): Fingerprint;
  /** Estimated memory use of the values seen, since JavaScript engines do not report it. */
  readonly bytes: number;
}

/** Estimated size of one field or element, including object overhead. */
const PART_BYTES = 32;
/**
 * The minimum number of fields and elements that a value must have for its fingerprint to be
 * cached. Smaller values are cheaper to hash again.
 */
const MIN_PARTS_TO_CACHE = 4;

const ABSENT = partFingerprint('constant', 'null');
const TRUE = partFingerprint('constant', 'true');
const FALSE = partFingerprint('constant', 'false');
const [ARRAY, OBJECT, INTEGER] = [0x11, 0x22, 0x33];

export function createFingerprinter(): Fingerprinter {
  const cache = new WeakMap<object, Fingerprint>();
  const texts = new Map<string, Fingerprint>();
  let parts = 0;

  function of(value: unknown): Fingerprint {
    switch (typeof value) {
      case 'string':
        return ofText(value);
      case 'number':
        return ofNumber(value);
      case 'boolean':
        return value ? TRUE : FALSE;
      case 'object':
        return value === null ? ABSENT : (cache.get(value) ?? ofNew(value));
      default:
        return ABSENT;
    }
  }

  function ofText(text: string): Fingerprint {
    const seen = texts.get(text);
    if (seen !== undefined) return seen;
    const fingerprint = partFingerprint('text', text);
    texts.set(text, fingerprint);
    parts += text.length / PART_BYTES;
    return fingerprint;
  }

  function ofNumber(value: number): Fingerprint {
    if (value !== (value | 0)) {
      return Number.isFinite(value) ? partFingerprint('number', String(value)) : ABSENT;
    }
    return { high: mixWords(1, INTEGER, value), low: mixWords(2, INTEGER, value) };
  }

  function ofNew(value: object): Fingerprint {
    const before = parts;
    const fingerprint = Array.isArray(value) ? ofArray(value) : ofRecord(value as Fields);
    if (parts - before >= MIN_PARTS_TO_CACHE) cache.set(value, fingerprint);
    return fingerprint;
  }

  function ofArray(elements: readonly unknown[]): Fingerprint {
    let high = mixWords(1, ARRAY, elements.length);
    let low = mixWords(2, ARRAY, elements.length);
    for (const element of elements) {
      const fingerprint = of(element);
      parts++;
      high = mixWords(high, fingerprint.high, fingerprint.low);
      low = mixWords(low, fingerprint.low, fingerprint.high);
    }
    return { high, low };
  }

  /**
   * Fingerprints an object by summing the hashes of its fields, so that their order does not
   * matter.
   */
  function ofRecord(fields: Fields): Fingerprint {
    let [high, low] = [OBJECT, OBJECT];
    for (const key in fields) {
      const value = fields[key];
      if (value === undefined) continue;
      const name = ofText(key);
      const fingerprint = of(value);
      parts++;
      high = (high + mixWords(name.high, fingerprint.high, fingerprint.low)) | 0;
      low = (low + mixWords(name.low, fingerprint.low, fingerprint.high)) | 0;
    }
    return { high: mixWords(1, high, low), low: mixWords(2, low, high) };
  }

  return {
    of,
    get bytes() {
      return parts * PART_BYTES;
    },
  };
}

type Fields = Readonly<Record<string, unknown>>;
