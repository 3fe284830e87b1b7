import type { Address } from '../../base/address';
import { keyedHash } from '../../base/dice';
import type { IntMap } from '../../base/intMap';
import type { Ballot } from '../ballot';
import type { Value } from '../value';
import type { Vote } from '../vote';
import type { Configuration } from './configuration';

/**
 * From edition 3, a command without a client id carries the replica that proposed it. A replica proposes one command per
 * slot, so this tells equal texts apart.
 */
export type WithOrigin = { readonly origin?: Address };

/** Copies the origin. The key stays absent if there is none, because digests cover keys. */
export const originOf = ({
  origin,
}: {
  readonly origin?: Address | null | undefined;
}): WithOrigin => (origin ? { origin } : {});

/** PMMC's pvalue without its slot, and the configuration on whose behalf it was accepted. */
export type Pvalue = Vote & WithOrigin & { readonly configuration: Configuration };

/**
 * What the roles say to each other (PMMC, figures 1 to 7). An answer names the ballot of its question, because roles of one
 * server share an address, and beside it the ballot that its acceptor follows. `attempt` only tells the luck of repeated
 * sendings apart.
 */
export type Message =
  | Propose
  | Decision
  | P1A
  | P1B
  | P2A
  | P2B
  | Adopted
  | Preempted
  | Ping
  | Pong
  | Progress
  | Lease
  | Grant;

interface Sent {
  readonly protocol: 'pmmc';
  readonly attempt: number;
}

/** A replica wants this command in this slot. */
export interface Propose extends Sent, WithOrigin {
  readonly kind: 'propose';
  readonly slot: number;
  readonly value: Value;
  /** Who decides the slot, as follows from the log. */
  readonly configuration: Configuration;
}

/** What is decided in consecutive slots. */
export interface Decision extends Sent {
  readonly kind: 'decision';
  readonly first: number;
  readonly values: readonly Value[];
  /** The origin of each value; absent if none has one. */
  readonly origins?: readonly (Address | null)[];
}

/** A scout asks an acceptor to follow its ballot, on behalf of the configuration that begins there. */
export interface P1A extends Sent {
  readonly kind: 'p1a';
  readonly ballot: Ballot;
  readonly since: number;
}

/** "I follow `promised`": a promise when that is the ballot asked for, else a refusal, which reports nothing. */
export interface P1B extends Sent {
  readonly kind: 'p1b';
  readonly ballot: Ballot;
  readonly since: number;
  readonly promised: Ballot;
  /** Its latest pvalue of each slot. */
  readonly accepted: IntMap<Pvalue>;
  /** All earlier ones, unless it keeps one value a slot. */
  readonly earlier: IntMap<readonly Pvalue[]>;
  /** Nothing is left of the slots up to here: enough replicas have performed them. */
  readonly cleared: number;
}

/** A commander asks an acceptor to accept a pvalue. */
export interface P2A extends Sent, WithOrigin {
  readonly kind: 'p2a';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly value: Value;
  readonly configuration: Configuration;
}

export interface P2B extends Sent {
  readonly kind: 'p2b';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly accepted: boolean;
  readonly promised: Ballot | null;
  /** From edition 3, in the refusal of a garbage-collected slot: the last slot that is collected. */
  readonly cleared?: number;
}

/** A scout is back: a majority of the acceptors of the configuration follows the ballot. */
export interface Adopted extends Sent {
  readonly kind: 'adopted';
  readonly ballot: Ballot;
  readonly since: number;
  /** The highest pvalue of each slot. */
  readonly pvalues: IntMap<Pvalue>;
  readonly cleared: number;
}

/** A scout or the commander of a slot met a higher ballot. */
export interface Preempted extends Sent {
  readonly kind: 'preempted';
  /** The higher one. */
  readonly ballot: Ballot;
  /** 0 for a scout. */
  readonly slot: number;
}

/** A preempted leader asks whether the one it waits for is alive. */
export interface Ping extends Sent {
  readonly kind: 'ping';
}

export interface Pong extends Sent {
  readonly kind: 'pong';
  /** The ballot it leads with, or the one it waits for itself. */
  readonly ballot: Ballot;
}

/** How far a replica is: for garbage collection and, from edition 3, for catching up. */
export interface Progress extends Sent {
  readonly kind: 'progress';
  readonly slotOut: number;
  /** From edition 3: the configurations that follow from the slots it has applied, the oldest first. */
  readonly configurations?: readonly Configuration[];
}

/** A replica asks for the lease, or to prolong it. */
export interface Lease extends Sent {
  readonly kind: 'lease';
}

export interface Grant extends Sent {
  readonly kind: 'grant';
  /** False while another replica holds it. */
  readonly granted: boolean;
  /** The last slot in which the acceptor accepted anything; 0 for none. */
  readonly highest: number;
}

export type MessageKind = Message['kind'];
export type MessageOf<K extends MessageKind> = Extract<Message, { kind: K }>;

export const MESSAGE_KINDS: readonly MessageKind[] = [
  'propose',
  'decision',
  'p1a',
  'p1b',
  'p2a',
  'p2b',
  'adopted',
  'preempted',
  'ping',
  'pong',
  'progress',
  'lease',
  'grant',
];

export function isReply({ kind }: Message): boolean {
  return kind === 'p1b' || kind === 'p2b' || kind === 'pong' || kind === 'grant';
}

/** The slots a message is about, both ends included; null for one about all slots. */
export function slotsOf(message: Message): readonly [first: number, last: number] | null {
  switch (message.kind) {
    case 'propose':
    case 'p2a':
    case 'p2b':
      return [message.slot, message.slot];
    case 'preempted':
      return message.slot === 0 ? null : [message.slot, message.slot];
    case 'decision':
      return [message.first, message.first + message.values.length - 1];
    default:
      return null;
  }
}

/** Equal for two sendings of the same thing and for nothing else: the key of a message's luck. */
export function identityOf(message: Message): number {
  const { kind, attempt } = message;
  const [first, last] = slotsOf(message) ?? [0, 0];
  const { round, server } = 'ballot' in message ? message.ballot : { round: 0, server: 0 };
  const since = 'since' in message ? message.since : 0;
  return keyedHash(
    'pmmc',
    MESSAGE_KINDS.indexOf(kind),
    round,
    server,
    first,
    last,
    since,
    kind === 'propose' ? message.value : '',
    attempt,
  );
}
