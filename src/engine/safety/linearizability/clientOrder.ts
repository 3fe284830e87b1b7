import { group } from 'd3-array';
import type { HistoryOperation } from '#protocols/api/callHistory';

export const NO_OPERATION = -1;

/**
 * The ordering constraints between calls of the same client that timestamps alone do not show. A
 * call that begins at the instant at which another returns normally counts as concurrent with it. A
 * single client's calls, however, are sequential, no matter how coarse the clock is.
 */
export interface ClientOrder {
  /**
   * For each operation, the index of the same client's previous operation, if that one returned at
   * the very instant at which this one was called. Otherwise it is `NO_OPERATION`.
   */
  readonly ofClient: Int32Array;
  /**
   * For each operation, the index of the same client's previous operation on the same key, if that
   * one returned at the very instant at which this one was called. Otherwise it is `NO_OPERATION`.
   */
  readonly onKey: Int32Array;
}

export function getClientOrder(history: readonly HistoryOperation[]): ClientOrder {
  const none = () => new Int32Array(history.length).fill(NO_OPERATION);
  const order = { ofClient: none(), onKey: none() };
  for (const calls of byClient(history))
    if (isSequential(history, calls)) link(history, calls, order);
  return order;
}

/** Each client's operation indices, in call order. */
function byClient(history: readonly HistoryOperation[]): Iterable<readonly number[]> {
  const at = (index: number) => history[index] as HistoryOperation;
  const clients = group(history.keys(), (index) => at(index).client);
  for (const calls of clients.values()) calls.sort((a, b) => compareByCall(at(a), at(b)) || a - b);
  return clients.values();
}

/**
 * Orders operations by call time. If two began at the same instant, the one that ended first comes
 * first.
 */
export function compareByCall(a: HistoryOperation, b: HistoryOperation): number {
  return a.call - b.call || endOf(a) - endOf(b);
}

/**
 * Returns the time at which an operation returned. For a call that never returned, it is the time
 * of the call, because that call counts as abandoned when its client calls again.
 */
function endOf(operation: HistoryOperation): number {
  return operation.return ?? operation.call;
}

/**
 * Whether none of one client's calls overlap. If some do, several callers share the client's name,
 * so the order of their calls is unknown.
 */
function isSequential(history: readonly HistoryOperation[], calls: readonly number[]): boolean {
  let end = Number.NEGATIVE_INFINITY;
  return calls.every((index) => {
    const operation = history[index] as HistoryOperation;
    const isAfter = operation.call >= end;
    end = endOf(operation);
    return isAfter;
  });
}

function link(
  history: readonly HistoryOperation[],
  calls: readonly number[],
  order: ClientOrder,
): void {
  const latest = new Map<string, number>();
  let before = NO_OPERATION;
  for (const index of calls) {
    const { key, call, return: end } = history[index] as HistoryOperation;
    if (history[before]?.return !== call) latest.clear();
    else {
      order.ofClient[index] = before;
      order.onKey[index] = latest.get(key) ?? NO_OPERATION;
    }
    if (end === null) continue;
    if (end > call) latest.clear();
    latest.set(key, index);
    before = index;
  }
}
