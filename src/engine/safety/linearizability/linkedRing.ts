/**
 * A circular doubly linked list of small integers, stored in arrays. An unlinked node keeps its
 * pointers, so relinking in reverse order restores the list, and a traversal can continue from a
 * node that was just unlinked.
 */
export interface LinkedRing {
  /** The sentinel node, which comes before the first node and after the last. */
  readonly head: number;
  after(node: number): number;
  unlink(node: number): void;
  relink(node: number): void;
}

/**
 * Creates a circular linked list of `nodes`, in the given order. `head` is the sentinel, and every
 * node must be less than it.
 */
export function createLinkedRing(nodes: readonly number[], head: number): LinkedRing {
  const next = new Int32Array(head + 1).fill(head);
  const previous = new Int32Array(head + 1).fill(head);
  let last = head;
  for (const node of nodes) {
    next[last] = node;
    previous[node] = last;
    last = node;
  }
  previous[head] = last;

  return {
    head,
    after: (node) => next[node] as number,
    unlink(node) {
      next[previous[node] as number] = next[node] as number;
      previous[next[node] as number] = previous[node] as number;
    },
    relink(node) {
      next[previous[node] as number] = node;
      previous[next[node] as number] = node;
    },
  };
}
