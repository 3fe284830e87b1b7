import { sum } from 'd3-array';
import { getAppendResult, type HistoryOperation, isFailedCas } from '#protocols/api/callHistory';
import type { IndexedOperation } from './problem.ts';

/**
 * The maximum number of characters compared to find out which pending writes could have been
 * observed. Above this cost, all pending writes are kept.
 */
const MAX_COMPARED_CHARS = 20_000_000;

/**
 * Returns the pending writes whose effect could have been observed. The others are left out,
 * because a linearization may omit any pending write, and each would only double the search. A put
 * is observable if its value is a prefix of an observed value, and an append if its text occurs
 * within one. The new value that an append returns also counts as observed.
 */
export function getObservablePending(operations: readonly IndexedOperation[]): IndexedOperation[] {
  const writers = operations.filter(({ operation: it }) => it.return === null && it.op !== 'get');
  // A failed swap only shows what the key did not hold, so any write could be the cause.
  if (writers.length === 0 || operations.some((it) => isInformativeFailedCas(it, operations)))
    return writers;
  const observedValues = [
    ...new Set(operations.flatMap(({ operation }) => getObservedValues(operation))),
  ];
  const characters = sum(observedValues, (observed) => observed.length + 1);
  if (characters * writers.length > MAX_COMPARED_CHARS) return writers;
  return writers.filter(({ operation }) =>
    observedValues.some((observed) => contributes(operation, observed)),
  );
}

/**
 * Whether this is a compare-and-swap that failed although some write could have made it succeed.
 * Its failure then says something about the order of the writes.
 */
function isInformativeFailedCas(
  { operation: swap }: IndexedOperation,
  operations: readonly IndexedOperation[],
): boolean {
  if (swap.op !== 'cas' || !isFailedCas(swap)) return false;
  const expected = swap.value[0] ?? '';
  return operations.some(({ operation }) => operation !== swap && mayLeave(operation, expected));
}

/** Whether the key can hold this text after the operation. */
function mayLeave(operation: HistoryOperation, text: string): boolean {
  if (operation.op === 'get') return false;
  if (operation.op === 'append') return text.endsWith(operation.value);
  return text === (operation.op === 'cas' ? operation.value[1] : operation.value);
}

/** The value an operation observed, or that a pending swap would have had to observe. */
function getObservedValues(operation: HistoryOperation): string[] {
  if (operation.op === 'cas') return operation.value[0] === null ? [] : [operation.value[0]];
  if (operation.op === 'append') return listed(getAppendResult(operation));
  const isSeen = operation.op === 'get' && operation.return !== null;
  return listed(isSeen ? operation.result : null);
}

function listed(text: string | null | undefined): string[] {
  return typeof text === 'string' ? [text] : [];
}

function contributes(operation: HistoryOperation, observed: string): boolean {
  if (operation.op === 'get') return false;
  if (operation.op === 'append') return observed.includes(operation.value);
  return observed.startsWith(operation.op === 'cas' ? operation.value[1] : operation.value);
}
