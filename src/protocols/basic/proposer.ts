import { assign, setup } from 'xstate';
import type { Address } from '../../sim/address';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { BasicRoleMessage } from './messages';
import * as actions from './proposerActions';
import type {
  AcceptedEvent,
  AcceptorReplyEvent,
  AnsweredEvent,
  PromiseEvent,
  ProposeEvent,
  ProposerContext,
  ProposerEvent,
  RejectEvent,
  RetryEvent,
} from './proposerRules';
import { PROPOSER_RULES, type ProposerRules } from './proposerRules';
import * as decisionResending from './resendDecision';

export type ProposerState = RoleState<ProposerContext>;
export type ProposerRole = RoleStepper<ProposerContext, BasicRoleMessage, ProposerEvent>;

const late = { actions: 'ignore a late reply' } as const;
const rejected = [
  { guard: 'rules out a majority', target: 'outvoted', actions: 'lose the round' },
  { guard: 'first answer to this ballot', actions: 'note the rejection' },
  late,
] as const;
const running = {
  PROPOSE: { actions: 'keep driving' },
  RETRY: { target: 'preparing', actions: 'begin a round' },
  LEARNED: { target: 'decided', actions: 'stop' },
} as const;

/** The proposer of one instance. It retries until the instance is decided. */
export function createProposerRole(rules: ProposerRules): ProposerRole {
  const proposer = setup({
    types: {} as { context: ProposerContext & Outbox<BasicRoleMessage>; events: ProposerEvent },
    guards: {
      'completes a majority of promises': ({ context, event }) =>
        actions.completesPromises(rules, context, event as PromiseEvent),
      'completes a majority of votes': ({ context, event }) =>
        actions.completesVotes(rules, context, event as AcceptedEvent),
      'first answer to this ballot': ({ context, event }) =>
        actions.countsAsAnswer(rules, context, event as AcceptorReplyEvent),
      'rules out a majority': ({ context, event }) =>
        actions.rulesOutMajority(rules, context, event as RejectEvent),
      'an answer is missing, policy until-answered': ({ context }) =>
        decisionResending.getUnackedServers(context).length > 0,
      'first answer, policy until-answered': ({ context, event }) =>
        decisionResending.getUnackedServers(context).includes((event as AnsweredEvent).from),
    },
    actions: {
      'begin a round': assign(({ context, event }) =>
        actions.beginRound(rules, context, event as ProposeEvent | RetryEvent),
      ),
      'count the promise': assign(({ context, event }) =>
        actions.countPromise(rules, context, event as PromiseEvent),
      ),
      'send accepts': assign(({ context, event }) =>
        actions.sendAccepts(rules, context, event as PromiseEvent),
      ),
      'count the vote': assign(({ context, event }) =>
        actions.countVote(rules, context, event as AcceptedEvent),
      ),
      'announce the decision': assign(({ context, event }) =>
        actions.announceDecision(rules, context, event as AcceptedEvent),
      ),
      'note the rejection': assign(({ context, event }) =>
        actions.recordRejection(rules, context, event as RejectEvent),
      ),
      'lose the round': assign(({ context, event }) =>
        actions.loseRound(rules, context, event as RejectEvent),
      ),
      'ignore a late reply': assign(({ context, event }) =>
        actions.ignoreReply(context, event as AcceptorReplyEvent),
      ),
      'keep driving': assign(({ context, event }) =>
        actions.ignoreSecondStart(context, event as ProposeEvent),
      ),
      stop: assign(({ context }) => actions.stopProposing(context)),
      retransmit: assign(({ context }) => decisionResending.resendDecision(rules, context)),
      'count the ack': assign(({ context, event }) =>
        decisionResending.recordAck(context, event as AnsweredEvent),
      ),
    },
  });

  return createRoleStepper(
    proposer.createMachine({
      id: 'proposer',
      context: { ...actions.createProposerContext(1, [1], 1), outbox: [] },
      initial: 'idle',
      states: {
        idle: {
          on: {
            PROPOSE: { target: 'preparing', actions: 'begin a round' },
            LEARNED: 'decided',
            PROMISE: late,
            ACCEPTED: late,
            REJECT: late,
          },
        },
        preparing: {
          on: {
            ...running,
            PROMISE: [
              {
                guard: 'completes a majority of promises',
                target: 'accepting',
                actions: 'send accepts',
              },
              { guard: 'first answer to this ballot', actions: 'count the promise' },
              late,
            ],
            REJECT: rejected,
            ACCEPTED: late,
          },
        },
        accepting: {
          on: {
            ...running,
            ACCEPTED: [
              {
                guard: 'completes a majority of votes',
                target: 'decided',
                actions: 'announce the decision',
              },
              { guard: 'first answer to this ballot', actions: 'count the vote' },
              late,
            ],
            REJECT: rejected,
            PROMISE: late,
          },
        },
        outvoted: { on: { ...running, PROMISE: late, ACCEPTED: late, REJECT: late } },
        decided: {
          on: {
            PROPOSE: { target: 'preparing', actions: 'begin a round' },
            PROMISE: late,
            ACCEPTED: late,
            REJECT: late,
            RETRY: {
              guard: 'an answer is missing, policy until-answered',
              actions: 'retransmit',
            },
            ANSWERED: { guard: 'first answer, policy until-answered', actions: 'count the ack' },
          },
        },
      },
    }),
  );
}

export const proposerRole = createProposerRole(PROPOSER_RULES);
export const proposerMachine = proposerRole.machine;

/** A proposer on which Start has not been called. */
export function createIdleProposer(
  self: Address,
  servers: readonly Address[],
  retryMs: number,
): ProposerState {
  return proposerRole.initial(actions.createProposerContext(self, servers, retryMs));
}
