import type { Edition } from '../protocol/edition';

/** Every way to agree that a cluster can run. */
export type ProtocolName = 'basic' | 'multi' | 'pmmc';

/** What PMMC adds to be practical: one value a slot at acceptors, a log that is cleared, reads under a lease. */
export type Improvement = 'one-value' | 'clearing' | 'lease';

/** Names of servers; a list that is absent means everybody. */
export interface Roles {
  readonly replicas?: readonly string[];
  readonly leaders?: readonly string[];
  readonly acceptors?: readonly string[];
}

export interface Network {
  /** Least and most milliseconds. */
  readonly delay: readonly [number, number];
  readonly loss: number;
  readonly replyLoss: number;
  readonly duplicate: number;
}

/** The world before anything happens, with everything said that a file may leave out. */
export interface Cluster {
  readonly protocol: ProtocolName;
  readonly peers: number;
  readonly clerks: number;
  readonly seed: number;
  readonly delivery: 'auto' | 'manual';
  readonly network: Network;
  readonly storage: 'durable' | 'volatile';
  readonly timers: Readonly<Record<string, number>>;
  readonly broken: readonly string[];
  /** What a leader or a candidate does when it sees a higher ballot (multi, pmmc). */
  readonly preemption: 'wait' | 'retry' | 'backoff' | 'pre-vote';
  /** Whether what a server says to itself is a function call, or travels as a message (multi, pmmc). */
  readonly toSelf: 'call' | 'message';
  /** Which edition of the right rules: 1 is what the first release did. */
  readonly edition: Edition;
  /** Whether a decision is sent once, or again until everyone has answered (basic). */
  readonly announce: 'once' | 'until-answered';
  /** Whether messages carry their sender's own Done, or what it knows of everybody's (basic). */
  readonly tellDone: 'own' | 'all';
  /** So many slots may be undecided at once, and so much later a new configuration takes effect (pmmc). */
  readonly window: number;
  /** Who plays which role at first (pmmc). */
  readonly roles: Roles;
  readonly improvements: readonly Improvement[];
}
