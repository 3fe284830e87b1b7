import type { IntMap } from '#lib/intMap';
import { keyedHash } from '#lib/random';
import type { Address } from '#simulator/address';
import type { Ballot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';
import type { PmmcConfiguration } from './configuration.ts';

/**
 * Adds `origin`, the address of the replica that proposed a command. It is set only for commands
 * without a client id, from edition 3 of the protocol on. A replica proposes one command per slot,
 * so the origin distinguishes commands with equal text.
 */
export type WithOrigin = { readonly origin?: Address };

/**
 * Returns an object with only the `origin` (the proposing replica), for spreading. The key is left
 * out if there is no origin, because a run's digest covers keys too.
 */
export const pickOrigin = ({
  origin,
}: {
  readonly origin?: Address | null | undefined;
}): WithOrigin => (origin ? { origin } : {});

/** PMMC's pvalue without its slot, plus the configuration in which it was accepted. */
export type Pvalue = Vote & WithOrigin & { readonly configuration: PmmcConfiguration };

/**
 * Messages between roles (PMMC, figures 1 to 7). Because a server's roles share one address, a
 * reply carries its request's ballot as well as the ballot its acceptor has adopted. `attempt`
 * gives each resend its own random delay and loss.
 */
export type PmmcMessage =
  | ProposeMessage
  | DecisionMessage
  | P1A
  | P1B
  | P2A
  | P2B
  | AdoptedMessage
  | PreemptedMessage
  | PingMessage
  | PongMessage
  | ProgressMessage
  | LeaseRequestMessage
  | LeaseGrantMessage;

interface MessageBase {
  readonly protocol: 'pmmc';
  readonly attempt: number;
}

/** A replica proposes a command for a slot. */
export interface ProposeMessage extends MessageBase, WithOrigin {
  readonly kind: 'propose';
  readonly slot: number;
  readonly value: Value;
  /** The slot's configuration, derived from the log. */
  readonly configuration: PmmcConfiguration;
}

/** Decided values of consecutive slots. */
export interface DecisionMessage extends MessageBase {
  readonly kind: 'decision';
  readonly first: number;
  readonly values: readonly Value[];
  /**
   * For each value, the replica that proposed it, or null. It is absent if no value has such an
   * origin.
   */
  readonly origins?: readonly (Address | null)[];
}

/** A scout asks an acceptor to adopt its ballot, for the configuration starting at `since`. */
export interface P1A extends MessageBase {
  readonly kind: 'p1a';
  readonly ballot: Ballot;
  readonly since: number;
}

/**
 * The reply to a P1A. It is a promise if `promised` equals `ballot`. Otherwise it is a rejection,
 * which reports no pvalues.
 */
export interface P1B extends MessageBase {
  readonly kind: 'p1b';
  readonly ballot: Ballot;
  readonly since: number;
  readonly promised: Ballot;
  /** The acceptor's latest pvalue for each slot. */
  readonly accepted: IntMap<Pvalue>;
  /** Earlier pvalues, unless the acceptor keeps one value per slot. */
  readonly earlier: IntMap<readonly Pvalue[]>;
  /**
   * The slot up to which the acceptor has garbage-collected, because enough replicas have performed
   * it.
   */
  readonly cleared: number;
}

/** A commander asks an acceptor to accept a pvalue. */
export interface P2A extends MessageBase, WithOrigin {
  readonly kind: 'p2a';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly value: Value;
  readonly configuration: PmmcConfiguration;
}

export interface P2B extends MessageBase {
  readonly kind: 'p2b';
  readonly ballot: Ballot;
  readonly slot: number;
  readonly accepted: boolean;
  readonly promised: Ballot | null;
  /**
   * The last slot that the acceptor has garbage-collected. It is set only if the P2A was refused
   * because its slot is garbage-collected (from edition 3 of the protocol on).
   */
  readonly cleared?: number;
}

/** A scout reports that a majority of the configuration's acceptors adopted the ballot. */
export interface AdoptedMessage extends MessageBase {
  readonly kind: 'adopted';
  readonly ballot: Ballot;
  readonly since: number;
  /** The highest pvalue of each slot. */
  readonly pvalues: IntMap<Pvalue>;
  readonly cleared: number;
}

/** A scout or commander encountered a higher ballot. */
export interface PreemptedMessage extends MessageBase {
  readonly kind: 'preempted';
  /** The higher ballot. */
  readonly ballot: Ballot;
  /** The slot of the preempted commander, or 0 for a scout. */
  readonly slot: number;
}

/** A preempted leader checks that the leader it waits for is alive. */
export interface PingMessage extends MessageBase {
  readonly kind: 'ping';
}

export interface PongMessage extends MessageBase {
  readonly kind: 'pong';
  /** The sender's own ballot, or the one it is itself waiting for. */
  readonly ballot: Ballot;
}

/**
 * A replica's report of how far it has performed the log. It is used for garbage collection and,
 * from edition 3 of the protocol on, for catching up.
 */
export interface ProgressMessage extends MessageBase {
  readonly kind: 'progress';
  readonly slotOut: number;
  /**
   * The configurations that follow from the slots that the replica has applied, oldest first (from
   * edition 3 of the protocol on).
   */
  readonly configurations?: readonly PmmcConfiguration[];
}

/** A replica requests or renews the lease. */
export interface LeaseRequestMessage extends MessageBase {
  readonly kind: 'lease';
}

export interface LeaseGrantMessage extends MessageBase {
  readonly kind: 'grant';
  /** Whether the acceptor grants the lease. It does not while another replica holds it. */
  readonly granted: boolean;
  /** The last slot in which the acceptor accepted anything; 0 for none. */
  readonly highest: number;
}

export type PmmcMessageKind = PmmcMessage['kind'];
export type PmmcMessageOfKind<K extends PmmcMessageKind> = Extract<PmmcMessage, { kind: K }>;

export const PMMC_MESSAGE_KINDS: readonly PmmcMessageKind[] = [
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

export function isPmmcReply({ kind }: PmmcMessage): boolean {
  return kind === 'p1b' || kind === 'p2b' || kind === 'pong' || kind === 'grant';
}

/** The inclusive slot range; null if the message concerns all slots. */
export function getPmmcMessageSlots(
  message: PmmcMessage,
): readonly [first: number, last: number] | null {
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

/**
 * Returns a number that is equal only for two sends of the same message. The message's random delay
 * and loss are derived from it.
 */
export function getPmmcMessageIdentity(message: PmmcMessage): number {
  const { kind, attempt } = message;
  const [first, last] = getPmmcMessageSlots(message) ?? [0, 0];
  const { round, server } = 'ballot' in message ? message.ballot : { round: 0, server: 0 };
  const since = 'since' in message ? message.since : 0;
  return keyedHash(
    'pmmc',
    PMMC_MESSAGE_KINDS.indexOf(kind),
    round,
    server,
    first,
    last,
    since,
    kind === 'propose' ? message.value : '',
    attempt,
  );
}
