/** An interned string. Equal strings have equal ids, so a register's state is one integer. */
export type TextId = number;

/**
 * Interns the strings of one history. Concatenations are stored as pairs, so 10,000 appends to a
 * key cost 10,000 suffixes rather than 10,000 ever longer strings.
 */
export interface TextTable {
  readonly size: number;
  intern(text: string): TextId;
  concat(left: TextId, right: TextId): TextId;
  read(text: TextId): string;
  lengthOf(text: TextId): number;
  hashOf(text: TextId): number;
  /**
   * Whether `part` occurs in `whole` at `start`. Compares hashes, so rare false positives are
   * possible but false negatives are not.
   */
  mayOccurAt(start: number, part: TextId, whole: TextId): boolean;
  /** The hash of `length` characters of a text from `start`. */
  hashAt(start: number, length: number, whole: TextId): number;
}

export const EMPTY_TEXT_ID: TextId = 0;

/**
 * The base of a polynomial string hash modulo 2^32. With such a hash, the hash of a concatenation
 * can be computed from the hashes of its parts.
 */
const HASH_BASE = 0x01000193;

interface Node {
  readonly length: number;
  readonly hash: number;
  /** HASH_BASE to the power of `length`: the multiplier for the hash of a preceding string. */
  readonly shift: number;
  /** The string itself, or null if it is the concatenation of `left` and `right`. */
  readonly literal: string | null;
  readonly left: TextId;
  readonly right: TextId;
}

export function createTextTable(): TextTable {
  const nodes: Node[] = [];
  /** Ids by hash and length. Collisions are resolved by comparing contents. */
  const buckets = new Map<number, TextId[]>();
  const concatenations = new Map<number, TextId>();
  const prefixHashes = new Map<TextId, Int32Array>();

  const nodeOf = (text: TextId) => nodes[text] as Node;

  function internNode(node: Node, content: () => string): TextId {
    const key = (node.hash >>> 0) * 0x10_0000 + (node.length & 0xf_ffff);
    const bucket = buckets.get(key) ?? [];
    const wanted = bucket.length > 0 ? content() : '';
    for (const text of bucket) if (read(text) === wanted) return text;
    const made = nodes.push(node) - 1;
    bucket.push(made);
    buckets.set(key, bucket);
    return made;
  }

  function intern(text: string): TextId {
    const node = {
      ...hashed(text),
      length: text.length,
      literal: text,
      left: EMPTY_TEXT_ID,
      right: EMPTY_TEXT_ID,
    };
    return internNode(node, () => text);
  }

  function concat(left: TextId, right: TextId): TextId {
    // Both stay far below 2^26, so the key is a safe integer.
    const key = left * 0x400_0000 + right;
    const known = concatenations.get(key);
    if (known !== undefined) return known;
    const made = internNode(
      joined(nodeOf(left), nodeOf(right), left, right),
      () => read(left) + read(right),
    );
    concatenations.set(key, made);
    return made;
  }

  function read(text: TextId): string {
    const parts: string[] = [];
    const open: TextId[] = [text];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const { literal, left, right } = nodeOf(next);
      if (literal === null) open.push(left, right);
      else parts.push(literal);
    }
    return parts.reverse().join('');
  }

  function hashAt(start: number, length: number, whole: TextId): number {
    const hashes = prefixHashes.get(whole) ?? prefixHashesOf(read(whole));
    prefixHashes.set(whole, hashes);
    const before = hashes[start] as number;
    // Most queries are for a prefix, which needs no shift.
    const shifted = before === 0 ? 0 : Math.imul(before, power(length));
    return ((hashes[start + length] as number) - shifted) | 0;
  }

  intern('');
  return {
    get size() {
      return nodes.length;
    },
    intern,
    concat,
    read,
    lengthOf: (text) => nodeOf(text).length,
    hashOf: (text) => nodeOf(text).hash,
    hashAt,
    mayOccurAt: (start, part, whole) =>
      start >= 0 &&
      start + nodeOf(part).length <= nodeOf(whole).length &&
      hashAt(start, nodeOf(part).length, whole) === nodeOf(part).hash,
  };
}

function joined(a: Node, b: Node, left: TextId, right: TextId): Node {
  return {
    length: a.length + b.length,
    hash: (Math.imul(a.hash, b.shift) + b.hash) | 0,
    shift: Math.imul(a.shift, b.shift),
    literal: null,
    left,
    right,
  };
}

function hashed(text: string): { hash: number; shift: number } {
  let hash = 0;
  let shift = 1;
  for (let i = 0; i < text.length; i++) {
    hash = withCharacter(hash, text, i);
    shift = Math.imul(shift, HASH_BASE);
  }
  return { hash, shift };
}

function power(exponent: number): number {
  let result = 1;
  let square = HASH_BASE;
  for (let rest = exponent; rest > 0; rest >>>= 1) {
    if (rest & 1) result = Math.imul(result, square);
    square = Math.imul(square, square);
  }
  return result;
}

/** The hashes of all prefixes, by length. */
function prefixHashesOf(text: string): Int32Array {
  const hashes = new Int32Array(text.length + 1);
  for (let i = 0; i < text.length; i++) hashes[i + 1] = withCharacter(hashes[i] as number, text, i);
  return hashes;
}

function withCharacter(hash: number, text: string, index: number): number {
  return (Math.imul(hash, HASH_BASE) + text.charCodeAt(index) + 1) | 0;
}
