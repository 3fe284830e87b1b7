import type { Edition } from '../paxos/edition';

export type ProtocolName = 'basic' | 'multi' | 'pmmc';

/**
 * PMMC's practical additions: one value per slot at acceptors, log garbage collection, and lease
 * reads.
 */
export type PmmcImprovement = 'one-value' | 'clearing' | 'lease';

/** Server names. An absent list means all servers. */
export interface RoleAssignment {
  readonly replicas?: readonly string[];
  readonly leaders?: readonly string[];
  readonly acceptors?: readonly string[];
}

export interface NetworkSettings {
  /** Minimum and maximum, in milliseconds. */
  readonly delay: readonly [number, number];
  readonly loss: number;
  readonly replyLoss: number;
  readonly duplicate: number;
}

/** A cluster's initial settings, with all defaults filled in. */
export interface ClusterSettings {
  readonly protocol: ProtocolName;
  readonly peers: number;
  readonly clerks: number;
  readonly seed: number;
  readonly delivery: 'auto' | 'manual';
  readonly network: NetworkSettings;
  readonly storage: 'durable' | 'volatile';
  readonly timers: Readonly<Record<string, number>>;
  readonly broken: readonly string[];
  /** How a leader or candidate reacts to a higher ballot (multi, pmmc). */
  readonly preemption: 'wait' | 'retry' | 'backoff' | 'pre-vote';
  /**
   * Whether a server's messages to itself are function calls or go over the network (multi, pmmc).
   */
  readonly toSelf: 'call' | 'message';
  /** Version of the correct protocol; 1 is the behaviour of the first release. */
  readonly edition: Edition;
  /** Whether a decision is sent once, or again until everyone has answered (basic). */
  readonly announce: 'once' | 'until-answered';
  /**
   * Whether messages carry only the sender's Done, or also what it knows about all servers (basic).
   */
  readonly tellDone: 'own' | 'all';
  /**
   * The number of slots that may be undecided at once, and the delay before a new configuration
   * takes effect (pmmc).
   */
  readonly window: number;
  /** The initial role assignment (pmmc). */
  readonly roles: RoleAssignment;
  readonly improvements: readonly PmmcImprovement[];
}
