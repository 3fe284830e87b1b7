import { keyedHash } from '#lib/random';
import type { Ballot } from '../shared/ballot.ts';
import type { Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';

export type { Vote } from '../shared/vote.ts';

export type RejectedPhase = 'prepare' | 'accept';

/** A message between roles within one instance, before the router adds the header. */
export type BasicRoleMessage =
  | { readonly kind: 'prepare'; readonly ballot: Ballot }
  | { readonly kind: 'promise'; readonly ballot: Ballot; readonly vote: Vote | null }
  | { readonly kind: 'accept'; readonly ballot: Ballot; readonly value: Value }
  | { readonly kind: 'accepted'; readonly ballot: Ballot }
  | {
      readonly kind: 'reject';
      readonly ballot: Ballot;
      readonly phase: RejectedPhase;
      readonly promised: Ballot;
    }
  | {
      readonly kind: 'decided';
      readonly ballot: Ballot;
      readonly value: Value;
      /** Zero-based attempt number if an ack is wanted; absent if the message is sent only once. */
      readonly attempt?: number;
    }
  /**
   * Acknowledges one attempt at sending `decided`, which shows that the sender of the ack knows the
   * decision.
   */
  | { readonly kind: 'ack'; readonly ballot: Ballot; readonly attempt: number };

/**
 * The fields that the router adds to every message: the instance, and the highest instance that the
 * sender has marked as applied by calling Done (MIT lab, 1.3).
 */
export interface BasicMessageHeader {
  readonly seq: number;
  readonly done: number;
  /**
   * The instance up to which the sender knows that all servers have applied the log. It is absent
   * if servers report only their own progress.
   */
  readonly allDone?: number;
}

export type BasicMessage = BasicRoleMessage & BasicMessageHeader;
export type BasicMessageKind = BasicRoleMessage['kind'];
export type RoleMessageOfKind<K extends BasicMessageKind> = Extract<BasicRoleMessage, { kind: K }>;

export const BASIC_MESSAGE_KINDS: readonly BasicMessageKind[] = [
  'prepare',
  'promise',
  'accept',
  'accepted',
  'reject',
  'decided',
  'ack',
];

const REPLIES: ReadonlySet<BasicMessageKind> = new Set(['promise', 'accepted', 'reject', 'ack']);

/**
 * Whether the message is a reply, which travels back on the RPC that requested it. Every other
 * message is a request, and only requests count as RPCs in the MIT lab.
 */
export function isBasicReply(message: BasicMessage): boolean {
  return REPLIES.has(message.kind);
}

/**
 * Returns a number that is equal only for two sends of the same message. The message's random delay
 * and loss are derived from it.
 */
export function getBasicMessageIdentity(message: BasicMessage): number {
  return keyedHash(
    BASIC_MESSAGE_KINDS.indexOf(message.kind),
    getDiscriminator(message),
    message.seq,
    message.ballot.round,
    message.ballot.server,
  );
}

/** Distinguishes messages of the same kind and ballot, by rejected phase or attempt number. */
function getDiscriminator(message: BasicMessage): number {
  if (message.kind === 'reject') return message.phase === 'accept' ? 1 : 0;
  return 'attempt' in message ? (message.attempt ?? 0) : 0;
}
