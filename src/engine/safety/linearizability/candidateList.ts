import { NO_OPERATION } from './clientOrder.ts';
import { createLinkedRing } from './linkedRing.ts';
import type { SearchProblem } from './problem.ts';

/**
 * The calls and returns of the operations that have not yet been placed in the linearization, in
 * time order. An operation is a candidate to be placed next if it was called before the earliest
 * unplaced return, and every operation that must precede it has been placed.
 */
export interface CandidateList {
  /** Whether every operation that has returned has been placed in the linearization. */
  isComplete(): boolean;
  /**
   * Returns the first operation that may come next in the linearization. Completed operations are
   * listed first, by call time, and then pending ones.
   */
  first(): number;
  /**
   * Returns the next candidate for the linearization after `operation`, which must itself be a
   * candidate or have just been placed.
   */
  after(operation: number): number;
  place(operation: number): void;
  /** Undoes the most recent `place`. */
  undo(operation: number): void;
}

/**
 * Creates the linked list of calls and returns used by Wing and Gong's linearizability search, as
 * described by Lowe. Pending operations are kept in a separate list.
 */
export function createCandidateList(problem: SearchProblem): CandidateList {
  const { calls, completed, follows } = problem;
  const events = eventsOf(problem);
  const ring = createLinkedRing([...events.keys()], events.length);
  const pending = createLinkedRing([...calls.keys()].slice(completed), calls.length);
  const callEvent = new Int32Array(completed);
  const returnEvent = new Int32Array(completed);
  const placed = new Uint8Array(completed);
  for (const [node, event] of events.entries()) {
    (event.isReturn ? returnEvent : callEvent)[event.operation] = node;
  }

  /**
   * Whether an operation that must precede this one has not been placed in the linearization yet.
   */
  function waits(operation: number): boolean {
    const before = follows[operation] as readonly number[];
    return before.length > 0 && before.some((it) => placed[it] === 0);
  }

  function fromEvent(start: number): number {
    for (let node = start; ; node = ring.after(node)) {
      const event = events[node];
      if (event === undefined || event.isReturn) return fromPending(pending.after(pending.head));
      if (!waits(event.operation)) return event.operation;
    }
  }

  function fromPending(start: number): number {
    let node = start;
    while (node !== pending.head && waits(node)) node = pending.after(node);
    return node !== pending.head && (calls[node] as number) <= firstReturn() ? node : NO_OPERATION;
  }

  function firstReturn(): number {
    for (let node = ring.after(ring.head); node !== ring.head; node = ring.after(node)) {
      const event = events[node] as Event;
      if (event.isReturn) return event.time;
    }
    return Number.POSITIVE_INFINITY;
  }

  return {
    isComplete: () => ring.after(ring.head) === ring.head,
    first: () => fromEvent(ring.after(ring.head)),
    after: (operation) =>
      operation < completed
        ? fromEvent(ring.after(callEvent[operation] as number))
        : fromPending(pending.after(operation)),
    place(operation) {
      if (operation >= completed) return pending.unlink(operation);
      placed[operation] = 1;
      // Unlink the return first, so that the unlinked call does not point to it.
      ring.unlink(returnEvent[operation] as number);
      ring.unlink(callEvent[operation] as number);
    },
    undo(operation) {
      if (operation >= completed) return pending.relink(operation);
      placed[operation] = 0;
      ring.relink(callEvent[operation] as number);
      ring.relink(returnEvent[operation] as number);
    },
  };
}

interface Event {
  readonly operation: number;
  readonly time: number;
  readonly isReturn: boolean;
}

/**
 * Returns the calls and returns of the completed operations in time order. An operation's interval
 * includes its endpoints, so at equal times calls come before returns.
 */
function eventsOf({ calls, returns, completed }: SearchProblem): Event[] {
  const events: Event[] = [];
  for (let operation = 0; operation < completed; operation++) {
    events.push({ operation, time: calls[operation] as number, isReturn: false });
    events.push({ operation, time: returns[operation] as number, isReturn: true });
  }
  return events.sort((a, b) => a.time - b.time || Number(a.isReturn) - Number(b.isReturn));
}
