import { assign, setup } from 'xstate';
import type { KvOperation } from '../../../paxos/kv/operation';
import type { KvState } from '../../../paxos/kv/store';
import type { Value } from '../../../paxos/value';
import type { Address } from '../../../sim/address';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../../sim/stepper';
import * as actions from './replicaActions';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules';

/** An unanswered request and the instance in which its operation was last proposed. */
export interface PendingRequest {
  readonly operation: KvOperation;
  readonly seq: number;
  /** The client's latest attempt, which the reply will carry. */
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
  /** All instances up to this one are taken. In edition 1 this is the peer's Max. */
  readonly max: number;
  /** Individual taken instances above `max`, ascending. */
  readonly beyond?: readonly number[];
}

/** The Status of every taken instance after `applied`. */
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
export type ReplicaState = RoleState<ReplicaContext>;
export type ReplicaRole = RoleStepper<ReplicaContext, ReplicaRoleMessage, ReplicaEvent>;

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

const request = [
  { guard: 'was applied before', actions: 'answer from the table' },
  { guard: 'is being agreed on', actions: 'note the new try' },
  { target: 'waiting', actions: 'propose it for the next free instance' },
] as const;

/** The replica applies the Paxos log to a key/value map. */
export function createReplicaRole(rules: ReplicaRules): ReplicaRole {
  const replica = setup({
    types: {} as { context: ReplicaContext & Outbox<ReplicaRoleMessage>; events: ReplicaEvent },
    guards: {
      'was applied before': ({ context, event }) =>
        actions.isAnswered(rules, context, event as RequestEvent),
      'is being agreed on': ({ context, event }) =>
        actions.isPending(context, event as RequestEvent),
      'leaves nothing to wait for': ({ context, event }) =>
        actions.isCaughtUpAfterPoll(rules, context, event as PollEvent),
      'is not applied yet': ({ context, event }) =>
        (event as InstanceHeardEvent).max > context.applied,
    },
    actions: {
      'answer from the table': assign(({ context, event }) =>
        actions.answerAgain(rules, context, event as RequestEvent),
      ),
      'note the new try': assign(({ context, event }) =>
        actions.recordAttempt(context, event as RequestEvent),
      ),
      'propose it for the next free instance': assign(({ context, event }) =>
        actions.propose(context, event as RequestEvent),
      ),
      'begin to look': assign(({ context, event }) =>
        actions.startPolling(context, event as InstanceHeardEvent),
      ),
      'apply and look again later': assign(({ context, event }) =>
        actions.applyAndPollAgain(rules, context, event as PollEvent),
      ),
      'apply and rest': assign(({ context, event }) =>
        actions.applyAndStopPolling(rules, context, event as PollEvent),
      ),
    },
  });

  return createRoleStepper(
    replica.createMachine({
      id: 'replica',
      context: { ...actions.createReplicaContext(1), outbox: [] },
      initial: 'resting',
      states: {
        resting: {
          on: {
            REQUEST: request,
            HEARD: { guard: 'is not applied yet', target: 'waiting', actions: 'begin to look' },
          },
        },
        waiting: {
          on: {
            REQUEST: request,
            POLL: [
              { guard: 'leaves nothing to wait for', target: 'resting', actions: 'apply and rest' },
              { actions: 'apply and look again later' },
            ],
          },
        },
      },
    }),
  );
}

export const replicaRole = createReplicaRole(REPLICA_RULES);
