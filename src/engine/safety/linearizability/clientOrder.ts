import { group } from 'd3-array';
import type { HistoryOperation } from '#protocols/api/callHistory';

export const NO_OPERATION = -1;

/**
 * Across clients, a call that begins at the instant of a return is concurrent with it. A single
 * client's calls are sequential, however coarse the clock. These arrays give, for each operation,
 * the latest one its client returned from at the instant of the call, or NO_OPERATION.
 */
export interface ClientOrder {
  /** Among all of the client's operations. */
  readonly ofClient: Int32Array;
  /** Among the client's operations on the same key. */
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

/** Of two calls begun at the same instant, the one that also ended then comes first. */
export function compareByCall(a: HistoryOperation, b: HistoryOperation): number {
  return a.call - b.call || endOf(a) - endOf(b);
}

/** A call that never returned counts as abandoned when its client calls again. */
function endOf(operation: HistoryOperation): number {
  return operation.return ?? operation.call;
}

/** Overlapping calls mean that several callers share one name, so their order is unknown. */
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
