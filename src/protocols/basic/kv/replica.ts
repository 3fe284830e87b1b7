import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../../sim/stepper';
import * as actions from './replicaActions';
import type {
  InstanceHeardEvent,
  PollEvent,
  ReplicaContext,
  ReplicaEvent,
  ReplicaRoleMessage,
  RequestEvent,
} from './replicaRules';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules';

export type ReplicaState = RoleState<ReplicaContext>;
export type ReplicaRole = RoleStepper<ReplicaContext, ReplicaRoleMessage, ReplicaEvent>;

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
