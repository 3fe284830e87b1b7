import type { Address } from '#simulator/address';
import type { AcceptorRegisters } from './acceptorRules.ts';
import type { LearnerState } from './learner.ts';
import type { BasicRoleMessage } from './messages.ts';
import { getOwnDone, type PaxosInstance, type Peer } from './peer.ts';
import type { AcceptorReplyEvent } from './proposerRules.ts';

export type AcceptorReply = Extract<BasicRoleMessage, { kind: 'promise' | 'accepted' | 'reject' }>;

/**
 * The decisions outside the three roles that correctness depends on: routing and garbage
 * collection. Bugs override them.
 */
export interface PeerRules {
  /**
   * Returns the Done value (highest applied instance) to assume for a server that has not been
   * heard from.
   */
  initialDone(): number;
  /**
   * Whether a server's newly received Done value (highest applied instance) replaces the known one.
   */
  replacesDone(known: number, heard: number): boolean;
  /**
   * Computes the garbage-collection point (Min) from the highest instance that each server has
   * applied.
   */
  minOf(done: readonly number[]): number;
  firstRetainedInstance(peer: Peer): number;
  maxAfterForgetting(peer: Peer): number;
  /**
   * Returns the peer's new Max (the highest instance that it has heard of) after a message about
   * instance `seq`.
   */
  maxAfterHearing(peer: Peer, seq: number): number;
  learnerAfterPrepare(learner: LearnerState): LearnerState;
  /**
   * Applies the side effects that a step in instance `seq` has on the peer's other instances. There
   * are none unless a bug is enabled.
   */
  updateOtherInstances(peer: Peer, seq: number): Peer;
  /** Whether messages about this instance are rejected. */
  rejectsInstance(peer: Peer, seq: number): boolean;
  doneToSend(peer: Peer, roleMessage: BasicRoleMessage): number;
  /**
   * Returns the instance up to which all servers are known to have applied the log, to be
   * piggybacked on messages. Returns null if it is not to be sent.
   */
  doneOfAll(peer: Peer): number | null;
  /** Whether Start may begin a round in this instance. */
  mayStart(instance: PaxosInstance): boolean;
  /** Whether this instance's proposer may send messages now. */
  maySend(peer: Peer, seq: number): boolean;
  /** Whether the message is delivered as a function call instead of over the network. */
  isLocalCall(peer: Peer, to: Address, roleMessage: BasicRoleMessage): boolean;
  /** Converts a reply to a proposer event. */
  readReply(from: Address, reply: AcceptorReply): AcceptorReplyEvent;
  /** The acceptor registers that survive a crash. */
  durableRegisters(registers: AcceptorRegisters): AcceptorRegisters;
}

export const PEER_RULES: PeerRules = {
  initialDone: () => -1,

  /**
   * A server's newly received Done value (highest applied instance) replaces the known one only if
   * it is higher, because these values only grow and an old message may arrive late.
   */
  replacesDone: (known, heard) => heard > known,

  /**
   * The garbage-collection point (Min) is the first instance that some server is not known to have
   * applied. Crashed and silent servers count too.
   */
  minOf: (done) => 1 + Math.min(...done),

  /**
   * Keeps the instances from the garbage-collection point (Min) on, even those that this server has
   * applied, because other servers may still need them.
   */
  firstRetainedInstance: ({ min }) => min,

  /** Garbage collection does not lower Max, the highest instance that the peer has heard of. */
  maxAfterForgetting: ({ max }) => max,

  /**
   * Max, the highest known instance, rises to any instance that a message mentions, because some
   * server has started that instance.
   */
  maxAfterHearing: ({ max }, seq) => Math.max(max, seq),

  /**
   * A prepare leaves the learner unchanged, because a decision is final and a higher ballot can
   * only repeat it.
   */
  learnerAfterPrepare: (learner) => learner,

  /**
   * A step in one instance has no effect on the others, because each instance has its own acceptor.
   */
  updateOtherInstances: (peer) => peer,

  rejectsInstance: ({ min }, seq) => seq < min,

  /**
   * Every message carries the highest instance that its sender has applied, so garbage collection
   * advances wherever there is traffic.
   */
  doneToSend: (peer) => getOwnDone(peer),

  /**
   * By default, messages do not say how far all servers have applied the log. As in the MIT lab,
   * each server reports only its own progress, so a server that hears from only one other server
   * never garbage-collects.
   */
  doneOfAll: () => null,

  /**
   * Start begins a round only in an undecided instance, because a round in a decided one could only
   * repeat the decision.
   */
  mayStart: ({ learner }) => learner.context.value === null,

  /** A proposer may always send, because instances are independent of each other. */
  maySend: () => true,

  /**
   * A server's messages to itself are function calls, so they are never lost, even if the server
   * cannot receive from the network.
   */
  isLocalCall: ({ self }, to) => to === self,

  readReply(from, reply) {
    switch (reply.kind) {
      case 'promise':
        return { type: 'PROMISE', from, ballot: reply.ballot, vote: reply.vote };
      case 'accepted':
        return { type: 'ACCEPTED', from, ballot: reply.ballot };
      case 'reject': {
        const { ballot, phase, promised } = reply;
        return { type: 'REJECT', from, ballot, phase, promised };
      }
    }
  },

  /** Both promise and vote are saved before any reply is sent. */
  durableRegisters: (registers) => registers,
};
