import { type Ballot, isSameBallot } from './ballot.ts';
import type { Value } from './value.ts';

/** An acceptor's vote in one slot: the lab's n_a and v_a, or PMMC's pvalue without its slot. */
export type Vote = {
  readonly ballot: Ballot;
  readonly value: Value;
};

export function isSameVote(a: Vote | null, b: Vote | null): boolean {
  if (a === null || b === null) return a === b;
  return a === b || (a.value === b.value && isSameBallot(a.ballot, b.ballot));
}
