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
  /** The Done assumed for a server that has not been heard from. */
  initialDone(): number;
  /** Whether a received Done replaces the known one. */
  replacesDone(known: number, heard: number): boolean;
  /** Computes Min from all servers' Done values. */
  minOf(done: readonly number[]): number;
  firstRetainedInstance(peer: Peer): number;
  maxAfterForgetting(peer: Peer): number;
  /** Max after receiving a message about this instance. */
  maxAfterHearing(peer: Peer, seq: number): number;
  learnerAfterPrepare(learner: LearnerState): LearnerState;
  /** How a promise in this instance affects other instances. */
  updateOtherInstances(peer: Peer, seq: number): Peer;
  /** Whether messages about this instance are rejected. */
  rejectsInstance(peer: Peer, seq: number): boolean;
  doneToSend(peer: Peer, roleMessage: BasicRoleMessage): number;
  /**
   * The instance up to which all servers are known to be done, to piggyback on messages; null to
   * omit it.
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

  /** Done values only grow, and an old message may arrive late. */
  replacesDone: (known, heard) => heard > known,

  /** One more than the minimum, including crashed and silent servers. */
  minOf: (done) => 1 + Math.min(...done),

  /** Min, because others may still need instances that only this server is done with. */
  firstRetainedInstance: ({ min }) => min,

  /** Garbage collection does not lower Max. */
  maxAfterForgetting: ({ max }) => max,

  /** Any instance mentioned in a message has been started by some server. */
  maxAfterHearing: ({ max }, seq) => Math.max(max, seq),

  /** Unchanged: a decision is final, and a higher ballot can only repeat it. */
  learnerAfterPrepare: (learner) => learner,

  /** No effect: each instance has its own acceptor. */
  updateOtherInstances: (peer) => peer,

  rejectsInstance: ({ min }, seq) => seq < min,

  /** Every message carries Done, so Min advances wherever there is traffic. */
  doneToSend: (peer) => getOwnDone(peer),

  /**
   * The lab's basic rule: each server reports only its own Done, so one that hears from only one
   * other server never garbage-collects.
   */
  doneOfAll: () => null,

  /** A round in a decided instance could only repeat the decision. */
  mayStart: ({ learner }) => learner.context.value === null,

  /** Instances are independent of each other. */
  maySend: () => true,

  /** Messages to oneself are never lost, even on a deaf server. */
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
