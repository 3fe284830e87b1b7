import type { Ballot } from './ballot';
import type { Value } from './value';

/** An acceptor's vote in one slot: the lab's n_a and v_a, or PMMC's pvalue without its slot. */
export type Vote = {
  readonly ballot: Ballot;
  readonly value: Value;
};
