import { findLastKey, getAt, keysFrom } from '#lib/intMap';
import type { Address } from '#simulator/address';
import {
  decodeOperation,
  isSameOperation,
  type KvOperation,
  NO_OP,
} from '../../shared/kv/operation.ts';
import {
  type ClerkSession,
  findAnsweringSession,
  type KvState,
  withLatestSession,
} from '../../shared/kv/store.ts';
import type { Value } from '../../shared/value.ts';
import type { PaxosInstance, Peer } from '../index.ts';

/** An unanswered request and the instance in which its operation was last proposed. */
export interface PendingRequest {
  readonly operation: KvOperation;
  readonly seq: number;
  /** The number of the client's latest attempt at this request, which the reply will carry. */
  readonly attempt: number;
}

export interface ReplicaContext extends KvState {
  /** Highest instance applied in order; initially -1. */
  readonly applied: number;
  readonly pending: readonly PendingRequest[];
  /** The current interval between Status polls. */
  readonly pollMs: number;
  /** Time spent waiting for the instance after `applied`. */
  readonly waitedMs: number;
  /** How long to wait before filling a hole. */
  readonly patienceMs: number;
  /** Instances in which this replica has proposed a no-op. */
  readonly filling: readonly number[];
}

/** The instances known to be in use. */
export interface TakenInstances {
  /** The instance up to which all instances count as in use. */
  readonly max: number;
  /** The individual instances above `max` that are in use, in ascending order. */
  readonly beyond?: readonly number[];
}

/** The result of calling Status for every instance in use that the replica has not applied yet. */
export interface PollResult extends TakenInstances {
  /** Decided values from `applied + 1` on, without a gap. */
  readonly decided: readonly Value[];
  /** Instances not known to be decided. */
  readonly undecided: readonly number[];
  /** Decided values after the first undecided instance. */
  readonly ahead?: readonly { readonly seq: number; readonly value: Value }[];
}

export interface RequestEvent extends TakenInstances {
  readonly type: 'REQUEST';
  readonly operation: KvOperation;
  readonly attempt: number;
}

export interface PollEvent extends PollResult {
  readonly type: 'POLL';
}

/** The peer has heard of an instance that is not applied yet. */
export interface InstanceHeardEvent {
  readonly type: 'HEARD';
  readonly max: number;
}

export type ReplicaEvent = RequestEvent | PollEvent | InstanceHeardEvent;
/** Calls to the local Paxos peer and replies to clerks. The server routes them. */
export type ReplicaRoleMessage =
  | { readonly kind: 'start'; readonly seq: number; readonly value: Value }
  | { readonly kind: 'done'; readonly seq: number }
  | {
      readonly kind: 'reply';
      readonly clerk: Address;
      readonly id: number;
      readonly result: string | null;
      readonly attempt: number;
    };

/** The decisions that a replica's correctness depends on. Bugs override them. */
export interface ReplicaRules {
  /**
   * Returns the reply to an operation if it can be given without going through the log, or null.
   */
  knownAnswer(replica: ReplicaContext, operation: KvOperation): ClerkSession | null;
  /** The log entry to apply for this instance; null if the replica must wait. */
  entryAt(peer: Peer, seq: number): Value | null;
  /**
   * Returns the instances that are in use. The replica waits for their decisions, and proposes new
   * operations elsewhere.
   */
  getTakenInstances(peer: Peer): TakenInstances;
  /** Returns an unapplied instance that makes an idle replica resume polling, or null. */
  findNewInstance(peer: Peer, before: Peer | null, applied: number): number | null;
  /** Whether the operation appeared earlier in the log and must be skipped. */
  isRepeated(before: KvState, operation: KvOperation): boolean;
  /** Whether this log entry completes the pending request. */
  isOutcome(pending: PendingRequest, seq: number, entry: KvOperation | null): boolean;
  /** Whether a request may be answered when its entry is decided but not applied. */
  answersUnapplied(): boolean;
  /** The session table after applying one more operation. */
  sessionsWith(sessions: readonly ClerkSession[], latest: ClerkSession): readonly ClerkSession[];
  /**
   * Returns the instance up to which the replica, by calling Done after a poll, allows Paxos to
   * forget the log.
   */
  doneAfter(applied: number, poll: PollResult): number;
  /** Whether the replica has waited long enough for the next instance. */
  shouldFillHoles(replica: ReplicaContext): boolean;
  getFillerValue(replica: ReplicaContext): Value;
}

export const REPLICA_RULES: ReplicaRules = {
  /**
   * Answers only operations that are already applied. Everything else, including gets, goes through
   * the log.
   */
  knownAnswer: findAnsweringSession,

  /** Returns the instance's decided value, as Status reports it. Holes are never skipped. */
  entryAt: (peer, seq) => getAt(peer.instances, seq)?.learner.context.value ?? null,

  /**
   * Counts as in use every instance up to the last one with a decided client operation. Replicas
   * propose operations in consecutive instances, so the lower instances are in use even if this
   * server has missed them. Any other value may have been started far ahead, so it makes only its
   * own instance count as in use.
   */
  getTakenInstances({ instances }) {
    const max = findLastKey(instances, holdsOperation);
    return { max, beyond: keysFrom(instances, max + 1) };
  },

  findNewInstance({ instances }, _before, applied) {
    const last = findLastKey(instances, (one) => isOpen(one) || holdsOperation(one));
    if (last > applied) return last;
    const next = getAt(instances, applied + 1);
    return next && !isOpen(next) ? applied + 1 : null;
  },

  /**
   * Detects a duplicate at the time of applying, because an operation can appear in the log twice.
   */
  isRepeated: (before, operation) => findAnsweringSession(before, operation) !== null,

  /**
   * A request is completed only by an entry with the same operation, not by whatever was decided in
   * its instance.
   */
  isOutcome: ({ operation }, _seq, entry) => isSameOperation(entry, operation),

  /** A request is never answered early: all earlier instances must be applied first. */
  answersUnapplied: () => false,

  /** Keeps the latest reply per clerk. */
  sessionsWith: withLatestSession,

  /**
   * Passes only the last applied instance to Done, because that call allows Paxos to forget all
   * instances up to it for good.
   */
  doneAfter: (applied) => applied,

  /**
   * Holes are filled only after a wait, since the instance may belong to an operation that is still
   * in flight.
   */
  shouldFillHoles: ({ waitedMs, patienceMs }) => waitedMs >= patienceMs,

  getFillerValue: () => NO_OP,
};

const valueIn = ({ learner }: PaxosInstance): Value | null => learner.context.value;
const holdsOperation = (instance: PaxosInstance) =>
  decodeOperation(valueIn(instance) ?? '') !== null;
const isOpen = (instance: PaxosInstance) => valueIn(instance) === null;
