import {
  type AppendOperation,
  getAppendResult,
  type HistoryOperation,
} from '#protocols/api/callHistory';
import { compareByCall } from './clientOrder.ts';
import {
  INVALID_STATE,
  type RegisterOperation,
  type RegisterState,
  UNWRITTEN_STATE,
} from './model.ts';
import { getObservablePending } from './pending.ts';
import { createTextTable, type TextTable } from './textTable.ts';

export interface IndexedOperation {
  readonly operation: HistoryOperation;
  readonly index: number;
  /**
   * Indices of operations that returned at the instant this one was called and must still precede
   * it.
   */
  readonly follows: readonly number[];
}

/**
 * One key's history, prepared for the search: completed operations first, then the pending ones
 * that can matter.
 */
export interface SearchProblem {
  readonly texts: TextTable;
  readonly moves: readonly RegisterOperation[];
  readonly calls: readonly number[];
  /** Each operation's return time, which is Infinity for a pending operation. */
  readonly returns: readonly number[];
  /**
   * The number of completed operations. They come before the pending operations in these arrays,
   * and both groups are sorted by call time.
   */
  readonly completed: number;
  /** Each operation's index in the original history. */
  readonly indices: readonly number[];
  /**
   * For each operation, the completed operations that must precede it even though they returned at
   * the very instant of its call.
   */
  readonly follows: readonly (readonly number[])[];
  /**
   * The operations that must precede an operation with a lower index in these arrays. After placing
   * one of them, the search rescans the candidates from the start, because an earlier one may have
   * been waiting for it.
   */
  readonly awaitedBefore: ReadonlySet<number>;
}

export function createSearchProblem(operations: readonly IndexedOperation[]): SearchProblem {
  const completed = operations
    .filter(({ operation }) => operation.return !== null)
    .sort(compareCallOrder);
  const pending = getObservablePending(operations).sort(compareCallOrder);
  const all = [...completed, ...pending];
  const texts = createTextTable();
  const follows = followsOf(all);
  return {
    texts,
    moves: all.map(({ operation }) => moveOf(operation, texts)),
    calls: all.map(({ operation }) => operation.call),
    returns: all.map(({ operation }) => operation.return ?? Number.POSITIVE_INFINITY),
    completed: completed.length,
    indices: all.map(({ index }) => index),
    follows,
    awaitedBefore: new Set(follows.flatMap((them, number) => them.filter((it) => it > number))),
  };
}

/**
 * Converts each operation's `follows` from indexes in the history to indexes in the search problem.
 * Pending and omitted operations are dropped, because they constrain nothing.
 */
function followsOf(all: readonly IndexedOperation[]): readonly (readonly number[])[] {
  if (all.every((it) => it.follows.length === 0)) return all.map((it) => it.follows);
  const over = all.filter(({ operation }) => operation.return !== null);
  const numbers = new Map(over.map(({ index }, number) => [index, number]));
  return all.map((it) => it.follows.flatMap((index) => numbers.get(index) ?? []));
}

export function compareCallOrder(a: IndexedOperation, b: IndexedOperation): number {
  return compareByCall(a.operation, b.operation) || a.index - b.index;
}

/**
 * Converts an operation of the history into a register operation with interned values. A pending
 * compare-and-swap is treated as successful, because a failed one has no effect and could be
 * omitted.
 */
function moveOf(operation: HistoryOperation, texts: TextTable): RegisterOperation {
  switch (operation.op) {
    case 'get':
      return { op: 'get', saw: stateOf(operation.result ?? null, texts) };
    case 'put':
      return { op: 'put', value: texts.intern(operation.value) };
    case 'append':
      return {
        op: 'append',
        value: texts.intern(operation.value),
        saw: getStateBeforeAppend(operation, texts),
      };
    case 'cas': {
      const [expected, wanted] = operation.value;
      const swapped = operation.return === null || operation.result === true;
      return { op: 'cas', saw: stateOf(expected, texts), value: texts.intern(wanted), swapped };
    }
  }
}

/**
 * Returns the key's value before an append, as implied by the append's result. Returns null if
 * there is no result, and `INVALID_STATE` if the result does not end with the appended text.
 */
function getStateBeforeAppend(operation: AppendOperation, texts: TextTable): RegisterState | null {
  const result = getAppendResult(operation);
  if (result === null) return null;
  const { value } = operation;
  return result.endsWith(value)
    ? texts.intern(result.slice(0, result.length - value.length))
    : INVALID_STATE;
}

function stateOf(text: string | null, texts: TextTable): RegisterState {
  return text === null ? UNWRITTEN_STATE : texts.intern(text);
}
