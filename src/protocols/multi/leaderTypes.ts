import type { IntMap } from '#lib/intMap';
import type { Address } from '#simulator/address';
import type { Ballot } from '../shared/ballot.ts';
import type { PreemptionPolicy } from '../shared/preemption.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';
import type { ClearEvent } from './acceptorRules.ts';
import type { LearnerContext } from './learnerRules.ts';
import type { HeartbeatReply, P1B, P2B, PreVote, PreVoteReply } from './messages.ts';
import type { MultiSettings, MultiTimeouts } from './settings.ts';

/** One acceptor's report in its promise for the current ballot. */
export interface PromiseReport {
  readonly from: Address;
  readonly accepted: IntMap<Vote>;
  readonly decided: IntMap<Value>;
  readonly cleared: number;
}

/** The leader's value for one slot in its ballot, and the votes for it. */
export interface LeaderProposal {
  readonly value: Value;
  /**
   * The ballot with which phase 1 reported the value; null for a new command or a gap-filling
   * no-op.
   */
  readonly reported: Ballot | null;
  readonly votes: readonly Address[];
  /**
   * How often the P2A has been sent. `sentAtBeat` is the leader's heartbeat count at the latest
   * send.
   */
  readonly attempts: number;
  readonly sentAtBeat: number;
}

/**
 * The context of a server's leader role, whether it is currently a follower, a candidate or the
 * leader.
 */
export interface LeaderContext {
  readonly self: Address;
  readonly servers: readonly Address[];
  readonly pace: MultiTimeouts;
  readonly preemption: PreemptionPolicy;
  readonly toSelf: MultiSettings['toSelf'];
  /** The server's own latest ballot. */
  readonly ballot: Ballot | null;
  /** The highest ballot seen. Its owner is the presumed leader. */
  readonly seen: Ballot | null;
  /**
   * Whether the presumed leader was heard from since the last heartbeat check. `misses` counts the
   * consecutive checks at which it was not.
   */
  readonly heard: boolean;
  readonly misses: number;
  /** How many times in a row the server has been preempted. */
  readonly preempted: number;
  /** Number of P1A sends for the current ballot. */
  readonly attempts: number;
  readonly reports: readonly PromiseReport[];
  readonly proposals: IntMap<LeaderProposal>;
  /** The first slot without a proposal. */
  readonly nextSlot: number;
  /** Heartbeats sent in this leadership term. */
  readonly beat: number;
  /** The last executed slot each server has reported, in `servers` order; 0 if none. */
  readonly executedBy: readonly number[];
  /**
   * The server's latest pre-vote, in which it asks the others whether they still hear a leader. It
   * is set only under the `pre-vote` policy.
   */
  readonly inquiry?: PreVoteRound;
  /**
   * The other servers that have answered this leader since it last counted a majority. It is set
   * only if the leader checks that it still has a quorum.
   */
  readonly answered?: readonly Address[];
}

export interface PreVoteRound {
  /** The ballot the server would campaign with. */
  readonly ballot: Ballot;
  /** Sequence number, used to discard replies to earlier pre-votes. */
  readonly nth: number;
  /** The servers that no longer hear from a leader, including this server. */
  readonly unled: readonly Address[];
}

/** The local learner's log, the only state of another role that the leader may read. */
interface LocalLog {
  readonly log: LearnerContext;
}

export type LeaderEvent = LocalLog &
  (
    | { readonly type: 'BEGIN' | 'CHECK' | 'BACKOFF' | 'HEARTBEAT_DUE' }
    /** Raised for each message, with the highest ballot it mentions. */
    | BallotSeenEvent
    | P1BEvent
    | P2BEvent
    | HeartbeatReplyEvent
    | PreVoteEvent
    | PreVoteReplyEvent
    | ProposeEvent
    | ClearEvent
  );

export interface BallotSeenEvent {
  readonly type: 'SEEN';
  readonly from: Address;
  readonly ballot: Ballot;
}

export interface P1BEvent extends P1B {
  readonly type: 'P1B';
  readonly from: Address;
}

export interface P2BEvent extends P2B {
  readonly type: 'P2B';
  readonly from: Address;
}

export interface HeartbeatReplyEvent extends HeartbeatReply {
  readonly type: 'HEARTBEAT_REPLY';
  readonly from: Address;
}

export interface PreVoteEvent extends PreVote {
  readonly type: 'PRE_VOTE';
  readonly from: Address;
}

export interface PreVoteReplyEvent extends PreVoteReply {
  readonly type: 'PRE_VOTE_REPLY';
  readonly from: Address;
}

/** A client's command. */
export interface ProposeEvent {
  readonly type: 'PROPOSE';
  readonly value: Value;
  readonly isRequest?: boolean | undefined;
}

export type WithLog<E> = E & LocalLog;
