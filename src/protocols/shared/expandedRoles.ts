import type { Address } from '#simulator/address';
import type { Ballot } from './ballot';
import type { Value } from './value';
import type { Vote } from './vote';

/**
 * A server's state divided into the roles of PMMC. A role that the server lacks is null.
 * Multi-Paxos uses it too, so that one diagram serves both: there, the promises that a leader counts
 * are shown as a scout, and the votes for one slot as a commander.
 */
export interface ExpandedRoles {
  readonly replica: ExpandedReplica | null;
  readonly scouts: readonly QuorumProgress[];
  readonly commanders: readonly (QuorumProgress & {
    readonly slot: number;
    readonly value: Value;
  })[];
  readonly acceptor: ExpandedAcceptor | null;
}

export interface ExpandedReplica {
  /** The last slot applied in order; 0 for none. */
  readonly applied: number;
  /** The slots in which it may propose; null if the leader assigns slots. */
  readonly window: readonly [first: number, last: number] | null;
  /** The number of commands waiting for a slot. */
  readonly waiting: number;
}

/** A scout's or commander's progress towards a majority of `acceptors`. */
export interface QuorumProgress {
  readonly ballot: Ballot;
  readonly acceptors: readonly Address[];
  readonly agreed: readonly Address[];
}

export interface ExpandedAcceptor {
  readonly promised: Ballot | null;
  /** For the focused slot. */
  readonly vote: Vote | null;
  /** Across all slots and ballots. PMMC's improvements reduce this number. */
  readonly storedVotes: number;
}
