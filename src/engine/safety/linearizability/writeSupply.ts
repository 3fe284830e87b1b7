import {
  getReplacementValue,
  getRequiredState,
  getWrittenSuffix,
  type RegisterOperation,
  type RegisterState,
} from './model.ts';
import type { SearchProblem } from './problem.ts';
import type { TextId, TextTable } from './textTable.ts';

/**
 * Prunes the linearizability search by counting, for each value that is still to be observed, the
 * remaining writes that can produce it. Once the last such write has been linearized, the key must
 * keep what it wrote until that value is observed.
 */
export interface WriteSupply {
  place(operation: number): void;
  undo(operation: number): void;
  /**
   * Whether the search may still succeed with the key in this state. It is false only if a value
   * that must still be observed can no longer occur.
   */
  allows(state: RegisterState): boolean;
}

/** The part of an observed value that a write contributes. */
export interface ValuePart {
  writtenBy(move: RegisterOperation): TextId | null;
  /** Offset of a part of `length` within a value of length `whole`. */
  start(length: number, whole: number): number;
  /**
   * Whether the key's value `state` can become `text` without another write that supplies this part
   * of `text`.
   */
  suffices(texts: TextTable, state: TextId, text: TextId): boolean;
}

/**
 * Describes the start of an observed value. Every observed value starts with what some put wrote,
 * and appends add the rest.
 */
export const PREFIX_PART: ValuePart = {
  writtenBy: getReplacementValue,
  start: () => 0,
  suffices: (texts, state, text) => texts.mayOccurAt(0, state, text),
};

/**
 * Describes the end of an observed value. Every observed value ends with what the last write before
 * it wrote.
 */
export const SUFFIX_PART: ValuePart = {
  writtenBy: getWrittenSuffix,
  start: (length, whole) => whole - length,
  suffices: (_texts, state, text) => state === text,
};

/**
 * The maximum number of still-to-be-observed values that are checked for each state of the search.
 */
const MAX_VALUES_SCANNED = 64;

export function createWriteSupply(
  { moves, completed, texts }: SearchProblem,
  part: ValuePart,
): WriteSupply {
  const needs = moves.map((move, operation) =>
    operation < completed ? getRequiredState(move) : null,
  );
  const values = moves.map(part.writtenBy);
  const wanted = new Set(needs.filter(isText));
  const fed = mapWritesToWanted(texts, new Set(values.filter(isText)), wanted, part);
  /**
   * For each value, the number of operations not yet linearized that must observe it. Likewise,
   * `left` counts the operations that write it, and `supplied` the distinct written values that can
   * contribute to it.
   */
  const waiting = counted(needs.filter(isText));
  const left = counted(values.filter(isText));
  const supplied = counted([...fed.values()].flat());
  /** Values still to be observed that no remaining write contributes to. */
  const critical = new Set([...wanted].filter((text) => !supplied.has(text)));

  function settle(text: TextId): void {
    if (waiting.get(text) && !supplied.get(text)) critical.add(text);
    else critical.delete(text);
  }

  /**
   * Adds (`change` is 1) or removes (-1) one remaining write of `value`. The counts of the observed
   * values that it contributes to change only when the first such write is added or the last is
   * removed.
   */
  function supply(value: TextId, change: number): void {
    const count = add(left, value, change);
    if (count !== Math.max(0, change)) return;
    for (const text of fed.get(value) ?? []) {
      add(supplied, text, change);
      settle(text);
    }
  }

  function move(operation: number, change: number): void {
    const need = needs[operation];
    const value = values[operation];
    if (isText(value)) supply(value, change);
    if (!isText(need)) return;
    add(waiting, need, change);
    settle(need);
  }

  return {
    place: (operation) => move(operation, -1),
    undo: (operation) => move(operation, 1),
    allows(state) {
      let remaining = MAX_VALUES_SCANNED;
      for (const text of critical) {
        if (!part.suffices(texts, state, text)) return false;
        if (--remaining === 0) break;
      }
      return true;
    },
  };
}

function isText(state: RegisterState | null | undefined): state is TextId {
  return state !== null && state !== undefined && state >= 0;
}

function counted(texts: readonly TextId[]): Map<TextId, number> {
  const counts = new Map<TextId, number>();
  for (const text of texts) add(counts, text, 1);
  return counts;
}

function add(counts: Map<TextId, number>, text: TextId, change: number): number {
  const count = (counts.get(text) ?? 0) + change;
  counts.set(text, count);
  return count;
}

/**
 * Maps each written value to the observed values (`wanted`) of which it may be the prefix or the
 * suffix, depending on `part`.
 */
function mapWritesToWanted(
  texts: TextTable,
  values: ReadonlySet<TextId>,
  wanted: ReadonlySet<TextId>,
  part: ValuePart,
): Map<TextId, TextId[]> {
  const fed = new Map<TextId, TextId[]>([...values].map((value) => [value, []]));
  const byLength = byLengthAndHash(texts, values);
  for (const text of wanted) {
    const whole = texts.lengthOf(text);
    for (const [length, byHash] of byLength) {
      if (length > whole) continue;
      const hash = texts.hashAt(part.start(length, whole), length, text);
      for (const value of byHash.get(hash) ?? []) fed.get(value)?.push(text);
    }
  }
  return fed;
}

type ByHash = Map<number, TextId[]>;

function byLengthAndHash(texts: TextTable, values: ReadonlySet<TextId>): Map<number, ByHash> {
  const byLength = new Map<number, ByHash>();
  for (const value of values) {
    const length = texts.lengthOf(value);
    const byHash: ByHash = byLength.get(length) ?? new Map();
    const hash = texts.hashOf(value);
    byHash.set(hash, [...(byHash.get(hash) ?? []), value]);
    byLength.set(length, byHash);
  }
  return byLength;
}
