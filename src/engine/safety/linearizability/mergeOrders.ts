import type { LinearizationPoint } from '#protocols/api/callHistory';
import { NO_OPERATION } from './clientOrder.ts';

/**
 * A requirement that the operation `before` takes effect before the operation `after`, which is on
 * the same key.
 */
export interface OrderConstraint {
  readonly before: number;
  readonly after: number;
}

export type MergeResult =
  | { readonly kind: 'joined'; readonly order: readonly LinearizationPoint[] }
  /**
   * The per-key orders cannot be merged. Any valid total order satisfies at least one of the
   * constraints in `ways`, and the given orders satisfy none.
   */
  | { readonly kind: 'contradictory'; readonly ways: readonly OrderConstraint[] };

/**
 * Merges per-key orders into a total order. Keys are independent (Herlihy and Wing) if all clients
 * agree on which operations returned before others began. Equal timestamps break this: two clients
 * may each return from one key and call on another at the same instant, and the two keys may order
 * the clients differently.
 * @param before for each operation, the one its client returned from at the instant of the call, or
 * NO_OPERATION
 */
export function mergeOrders(
  orders: readonly (readonly LinearizationPoint[])[],
  before: Int32Array,
): MergeResult {
  // The sort is stable, so each key keeps its order.
  if (before.every((it) => it === NO_OPERATION))
    return { kind: 'joined', order: orders.flat().sort((a, b) => a.at - b.at) };
  const order: LinearizationPoint[] = [];
  for (const queues of groupByTime(orders)) {
    const constraints = append(order, queues, before);
    if (constraints !== null) return { kind: 'contradictory', ways: constraints };
  }
  return { kind: 'joined', order };
}

/** The operations that take effect at one instant, by key. */
type TimeGroup = readonly Queue[];

interface Queue {
  readonly places: readonly LinearizationPoint[];
  /** How many of this queue's operations are already in the merged order. */
  done: number;
}

function groupByTime(orders: readonly (readonly LinearizationPoint[])[]): TimeGroup[] {
  const groups = new Map<number, Queue[]>();
  for (const order of orders) {
    for (let from = 0, to = 0; from < order.length; from = to) {
      const { at } = order[from] as LinearizationPoint;
      while (order[to]?.at === at) to++;
      const queue = { places: order.slice(from, to), done: 0 };
      const known = groups.get(at);
      if (known) known.push(queue);
      else groups.set(at, [queue]);
    }
  }
  return [...groups].sort(([a], [b]) => a - b).map(([, queues]) => queues);
}

/**
 * Appends the operations that take effect at one instant to the merged order, and returns null. If
 * their per-key orders conflict, it returns constraints, at least one of which any valid order must
 * satisfy.
 */
function append(
  order: LinearizationPoint[],
  queues: TimeGroup,
  before: Int32Array,
): readonly OrderConstraint[] | null {
  const waiting = new Map<number, Queue>();
  for (const queue of queues) for (const it of queue.places) waiting.set(it.operation, queue);
  /** The operation that the head of a queue must wait for. */
  const predecessorOf = (queue: Queue) => before[first(queue)] ?? NO_OPERATION;
  while (waiting.size > 0) {
    const left = waiting.size;
    for (const queue of queues) {
      for (; queue.done < queue.places.length && !waiting.has(predecessorOf(queue)); queue.done++) {
        order.push(queue.places[queue.done] as LinearizationPoint);
        waiting.delete(first(queue));
      }
    }
    if (waiting.size < left) continue;
    const [any] = waiting.values();
    return findCycle(any as Queue, (queue) => waiting.get(predecessorOf(queue)) as Queue)
      .map((queue) => ({
        before: predecessorOf(queue),
        after: first(waiting.get(predecessorOf(queue)) as Queue),
      }))
      .filter((rule) => rule.before !== rule.after);
  }
  return null;
}

function first({ places, done }: Queue): number {
  return places[done]?.operation ?? NO_OPERATION;
}

/** Follows `next` from `start`, and returns the cycle of queues that are waiting for each other. */
function findCycle(start: Queue, next: (queue: Queue) => Queue): readonly Queue[] {
  const seen: Queue[] = [];
  let queue = start;
  for (; !seen.includes(queue); queue = next(queue)) seen.push(queue);
  return seen.slice(seen.indexOf(queue));
}
