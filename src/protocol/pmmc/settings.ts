import type { Address } from '../../base/address';
import type { Edition } from '../edition';
import type { Value } from '../value';

/** What a leader does when it is preempted. */
export type Preemption =
  /** It asks for the next ballot at once, as the paper's pseudo-code does: two can preempt each other for ever. */
  | 'retry'
  /** It asks for the next ballot after a pause drawn by chance, which grows. */
  | 'backoff'
  /** It pings whoever preempted it, and asks for the next ballot when that one answers no more (the paper's section 3). */
  | 'wait';

/** What the paper adds to make the protocol practical (section 4), each by itself. */
export type Improvement =
  /** An acceptor keeps and reports only its latest pvalue of each slot (4.1). */
  | 'one-value'
  /** Leaders and acceptors forget slots that enough replicas have performed (4.2). */
  | 'clearing'
  /** The replica that holds a lease answers reads by itself (4.5). */
  | 'lease';

/** Who plays which role before anything is reconfigured; a list that is absent means everybody. */
export interface Roles {
  readonly replicas?: readonly Address[];
  readonly leaders?: readonly Address[];
  readonly acceptors?: readonly Address[];
}

/** How a cluster of PMMC is set up. */
export interface Settings {
  /** No replica proposes further ahead than so many slots, and a new configuration takes effect so many slots later. */
  readonly window: number;
  readonly roles: Roles;
  readonly preemption: Preemption;
  /** `message`: what roles of one server say to each other travels, too. */
  readonly toSelf: 'call' | 'message';
  readonly improvements: readonly Improvement[];
  readonly edition: Edition;
  /** Whether a command contains its client's id and request number, so that its text identifies it. */
  readonly hasClientId: (value: Value) => boolean;
}

export const DEFAULT_SETTINGS: Settings = {
  window: 5,
  roles: {},
  preemption: 'wait',
  toSelf: 'call',
  improvements: [],
  edition: 1,
  hasClientId: () => false,
};

/** The timers of a server: whoever waits for an answer asks again; pauses and pings of a preempted leader; reports. */
export const RETRY = 'retry';
export const BACKOFF = 'backoff';
export const PING = 'heartbeatCheck';
export const REPORT = 'heartbeat';
/** A replica asks for the lease again; what an acceptor granted runs out. */
export const LEASE = 'lease';
export const GRANT = 'grant';

/** Milliseconds. */
export interface Pace {
  readonly retry: number;
  readonly backoff: number;
  readonly ping: number;
  readonly report: number;
  /** How long a lease is. */
  readonly lease: number;
}

export function paceOf(timers: Readonly<Record<string, number>>): Pace {
  const { retry = 50, backoff = 50, heartbeatCheck = 100, heartbeat = 25, lease = 200 } = timers;
  return { retry, backoff, ping: heartbeatCheck, report: heartbeat, lease };
}
