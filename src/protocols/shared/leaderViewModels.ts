import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';
import type { Ballot } from './ballot.ts';
import type { SlotList } from './slotLists.ts';
import type { DslabsSlotStatus } from './slotStatus.ts';
import type { Value } from './value.ts';
import type { Vote } from './vote.ts';

/** A server's own view of whether it is the leader. */
export type LeaderStatus = 'following' | 'electing' | 'leading' | 'backing off';

/**
 * A server of a leader-based protocol as plain data, for the server's card and the Inspector panel.
 */
export interface LeaderView {
  readonly server: Address;
  readonly status: 'up' | 'crashed' | 'paused';
  /** Whether the server is down and its disk is lost. */
  readonly lost: boolean;
  /** The ballot that its acceptor has adopted. */
  readonly adopted: Ballot | null;
  /** The highest slots executed and garbage-collected; 0 for none. */
  readonly executed: number;
  readonly cleared: number;
  /** The highest slot that is not empty, or 0 if all slots are empty. */
  readonly lastNonEmpty: number;
  /** The first undecided slot below a decided one; null if there is none. */
  readonly hole: number | null;
  /**
   * The state of the server's leader role. It is null while the server is down, because that state
   * is not stored on disk.
   */
  readonly leadership: Leadership | null;
}

/** The state of a server's leader role, whether or not it currently leads. */
export interface Leadership {
  readonly leaderStatus: LeaderStatus;
  /** PMMC's `active` flag: a majority has promised its ballot, so it may propose. */
  readonly active: boolean;
  /** The server it considers leader, possibly itself; null if it knows of none. */
  readonly believedLeader: Address | null;
  /** Its own ballot while it leads or runs for leader; otherwise null. */
  readonly own: Ballot | null;
  /** The highest ballot it has seen. */
  readonly seen: Ballot | null;
  /**
   * Whether it has heard from the leader since the last heartbeat check. `misses` counts
   * consecutive failed checks.
   */
  readonly heard: boolean;
  readonly misses: number;
  readonly majority: number;
  /** The servers that promised its ballot, in order of reply. */
  readonly promises: readonly Address[];
  /** The first slot without a proposal; null unless it leads. */
  readonly nextSlot: number | null;
  /** The highest executed slot reported by each server, in server order; null unless it leads. */
  readonly executedBy: readonly number[] | null;
  /** Timer deadlines; null if not set. */
  readonly heartbeatAt: Micros | null;
  readonly checkAt: Micros | null;
  readonly backoffAt: Micros | null;
}

/** One slot as one server sees it. */
export interface SlotView {
  readonly slot: number;
  /** Uses DSLabs' terms: `chosen` means that this server has decided the slot. */
  readonly status: DslabsSlotStatus;
  readonly vote: Vote | null;
  readonly decided: Value | null;
  /** The server's proposal for this slot as leader, or null if it has none. */
  readonly proposal: ProposalView | null;
}

export interface ProposalView {
  readonly value: Value;
  /**
   * The ballot with which phase 1 reported the value; null for a new command or a no-op that fills
   * a gap. It is always null in PMMC, whose leader does not keep that ballot.
   */
  readonly reported: Ballot | null;
  /** The servers that voted for it in the current ballot, in order of reply. */
  readonly votes: readonly Address[];
  /**
   * The servers that the leader counted as voters although they never accepted this proposal. Only
   * a bug can cause this.
   */
  readonly invalidVotes: readonly Address[];
  readonly majority: number;
}

/** An acceptor's report on one slot in its promise. */
export interface SlotReport {
  readonly from: Address;
  readonly vote: Vote | null;
  /** The value that the acceptor's server had decided in the slot, or null. */
  readonly decided: Value | null;
  /** Whether the acceptor had garbage-collected the slot. */
  readonly cleared: boolean;
}

/** The server state listed on the CS 505 lecture slides. */
export interface ServerSlotLists {
  readonly proposals: SlotList<ProposalView>;
  /** The proposals that have at least one vote. */
  readonly votes: SlotList<ProposalView>;
  readonly accepted: SlotList<Vote>;
  readonly log: SlotList<Value>;
}
