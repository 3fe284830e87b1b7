import type { IntMap } from '#lib/intMap';
import { keyedHash } from '#lib/random';
import type { Ballot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';

/**
 * A message between Multi-Paxos servers (PMMC's p1a to p2b with all roles merged; DSLabs lab 3). A
 * reply's `ballot` is that of its request, and `promised` is the ballot its acceptor has adopted.
 * If a reply had only `promised`, a late rejection would look like a vote: see the bug
 * `late-rejections`. `attempt` and `beat` give each resend its own random delay and loss.
 */
export type MultiMessage =
  P1A | P1B | P2A | P2B | Heartbeat | HeartbeatReply | DecisionMessage | PreVote | PreVoteReply;

/** Phase 1 request, for all slots at once. */
export interface P1A {
  readonly kind: 'p1a';
  readonly ballot: Ballot;
  readonly attempt: number;
}

/**
 * The reply to a P1A. It is a promise if `promised` equals `ballot`. Otherwise it is a rejection,
 * which reports no votes.
 */
export interface P1B {
  readonly kind: 'p1b';
  readonly ballot: Ballot;
  readonly promised: Ballot;
  /** The acceptor's votes in all slots not garbage-collected. */
  readonly accepted: IntMap<Vote>;
  /** The server's decisions in all slots not garbage-collected. */
  readonly decided: IntMap<Value>;
  /** The slot up to which every server has executed, and the sender has garbage-collected. */
  readonly cleared: number;
  readonly attempt: number;
}

interface WithAttachedLog {
  /** Only with `sync: logs`: the sender's decisions in all slots not garbage-collected. */
  readonly decided?: IntMap<Value>;
}

/** Phase 2 request for one slot. */
export interface P2A extends WithAttachedLog {
  readonly kind: 'p2a';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly value: Value;
  /** The slot up to which the leader announces all slots as decided. */
  readonly decidedUpTo: number;
  readonly attempt: number;
}

/** The reply to the P2A with exactly this `ballot` and `slot`. */
export interface P2B extends WithAttachedLog {
  readonly kind: 'p2b';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly accepted: boolean;
  readonly promised: Ballot | null;
  readonly attempt: number;
}

/** Shows that the leader is alive, and piggybacks decisions and garbage collection. */
export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly ballot: Ballot;
  readonly decidedUpTo: number;
  /** The slot up to which every server has executed, so that the receiver may garbage-collect. */
  readonly cleared: number;
  readonly beat: number;
}

export interface HeartbeatReply {
  readonly kind: 'heartbeat-reply';
  readonly ballot: Ballot;
  readonly promised: Ballot | null;
  /** The sender's last executed slot; 0 for none. */
  readonly executed: number;
  /**
   * The heartbeat's `decidedUpTo`, echoed back. If `executed` is lower, the sender is missing a
   * decision.
   */
  readonly decidedUpTo: number;
  readonly beat: number;
}

/** Decided values of consecutive slots, for a server that is behind. */
export interface DecisionMessage {
  readonly kind: 'decision';
  readonly ballot: Ballot;
  readonly first: number;
  readonly values: readonly Value[];
  readonly beat: number;
}

/**
 * Asks whether the receiver hears a leader, before campaigning with `ballot`. No server adopts the
 * ballot yet.
 */
export interface PreVote {
  readonly kind: 'pre-vote';
  readonly ballot: Ballot;
  readonly attempt: number;
}

export interface PreVoteReply {
  readonly kind: 'pre-vote-reply';
  readonly ballot: Ballot;
  /** Whether the sender is the leader or has recently heard from one. */
  readonly isLed: boolean;
  /** The highest ballot the sender has seen. */
  readonly seen: Ballot | null;
  readonly attempt: number;
}

export type MultiMessageKind = MultiMessage['kind'];
export type MultiMessageOfKind<K extends MultiMessageKind> = Extract<MultiMessage, { kind: K }>;

export const MULTI_MESSAGE_KINDS: readonly MultiMessageKind[] = [
  'p1a',
  'p1b',
  'p2a',
  'p2b',
  'heartbeat',
  'heartbeat-reply',
  'decision',
  'pre-vote',
  'pre-vote-reply',
];

export function isPhase2Message(message: MultiMessage): message is P2A | P2B {
  return message.kind === 'p2a' || message.kind === 'p2b';
}

export function isMultiReply({ kind }: MultiMessage): boolean {
  return kind === 'p1b' || kind === 'p2b' || kind.endsWith('-reply');
}

/** The inclusive slot range; null if the message concerns all slots. */
export function getMultiMessageSlots(
  message: MultiMessage,
): readonly [first: number, last: number] | null {
  switch (message.kind) {
    case 'p2a':
    case 'p2b':
      return [message.slot, message.slot];
    case 'decision':
      return [message.first, message.first + message.values.length - 1];
    default:
      return null;
  }
}

/**
 * Returns the highest ballot that a message mentions, which in a reply may be higher than its
 * request's. A pre-vote's ballot is only tentative and does not count.
 */
export function getHighestBallot(message: MultiMessage): Ballot | null {
  if (message.kind === 'pre-vote') return null;
  if (message.kind === 'pre-vote-reply') return message.seen;
  return ('promised' in message ? message.promised : null) ?? message.ballot;
}

/**
 * Returns a number that is equal only for two sends of the same message. The message's random delay
 * and loss are derived from it.
 */
export function getMultiMessageIdentity(message: MultiMessage): number {
  const { kind, ballot } = message;
  const [first, last] = getMultiMessageSlots(message) ?? [0, 0];
  const nth = 'beat' in message ? message.beat : message.attempt;
  return keyedHash(
    'multi',
    MULTI_MESSAGE_KINDS.indexOf(kind),
    ballot.round,
    ballot.server,
    first,
    last,
    nth,
  );
}
