import type { Edition } from '../edition';

/** What a leader, or a server that tries to become one, does when it sees a higher ballot. */
export type Preemption =
  /** It takes the other for the new leader and waits for it (DSLabs). */
  | 'wait'
  /** It runs phase 1 again at once (PMMC): two can preempt each other for ever. */
  | 'retry'
  /** It runs phase 1 again after a pause drawn by chance, which grows. */
  | 'backoff'
  /**
   * It waits, too; and whoever misses the leader asks the others first, and runs phase 1 only when a majority hears none
   * either (Raft's pre-vote): a server that was cut off does not depose a healthy leader.
   */
  | 'pre-vote';

/** How a cluster of Multi-Paxos servers is set up. */
export interface Settings {
  readonly preemption: Preemption;
  /** `message`: what a server says to itself travels too, as on the CS 505 slides; both labs make it a function call. */
  readonly toSelf: 'call' | 'message';
  /** Which edition of the right rules: what was played by the first one is played by it again. */
  readonly edition: Edition;
}

export const DEFAULT_SETTINGS: Settings = { preemption: 'wait', toSelf: 'call', edition: 1 };

/** The three timers of a server. */
export const HEARTBEAT = 'heartbeat';
export const HEARTBEAT_CHECK = 'heartbeatCheck';
export const BACKOFF = 'backoff';

/** Milliseconds; the first two are those of DSLabs. */
export interface Pace {
  readonly heartbeat: number;
  readonly heartbeatCheck: number;
  readonly backoff: number;
}

export function paceOf(timers: Readonly<Record<string, number>>): Pace {
  const { heartbeat = 25, heartbeatCheck = 100, backoff = 50 } = timers;
  return { heartbeat, heartbeatCheck, backoff };
}
