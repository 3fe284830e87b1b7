import { assign, setup } from 'xstate';
import type { Ballot } from '../../paxos/ballot';
import type { Value } from '../../paxos/value';
import type { Address } from '../../sim/address';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { BasicRoleMessage, RejectedPhase, Vote } from './messages';
import * as actions from './proposerActions';
import { PROPOSER_RULES, type ProposerRules } from './proposerRules';
import * as decisionResending from './resendDecision';

/** One acceptor's promise for the current ballot, with the vote it reported. */
export interface PromiseReceived {
  readonly from: Address;
  readonly vote: Vote | null;
}

/** One acceptor's rejection of the current ballot, with the promise that caused it. */
export interface RejectReceived {
  readonly from: Address;
  readonly promised: Ballot;
}

/** Replies are kept only for the current ballot, one per acceptor. */
export interface ProposerContext {
  readonly self: Address;
  readonly servers: readonly Address[];
  /** Base retry timeout. */
  readonly retryMs: number;
  /** The value passed to Start. */
  readonly own: Value | null;
  readonly ballot: Ballot | null;
  /** The phase 2 value: that of the highest vote reported in phase 1, otherwise `own`. */
  readonly value: Value | null;
  /** Rounds since the last Start. The retry timeout doubles with each. */
  readonly rounds: number;
  /** The highest ballot carried by any rejection. */
  readonly highestSeen: Ballot | null;
  readonly promises: readonly PromiseReceived[];
  readonly acceptances: readonly Address[];
  readonly rejections: readonly RejectReceived[];
  /** Set after deciding; absent if decisions are sent only once. */
  readonly announcement?: Announcement;
}

/** Tracks a decision that is resent until every server acknowledges it. */
export interface Announcement {
  readonly answered: readonly Address[];
  /** Zero-based number of the latest attempt. */
  readonly attempt: number;
}

/** `seen` is the local acceptor's n_p, the only acceptor state a proposer may read. */
export interface ProposeEvent {
  readonly type: 'PROPOSE';
  readonly value: Value;
  readonly seen: Ballot | null;
}

export interface RetryEvent {
  readonly type: 'RETRY';
  readonly seen: Ballot | null;
}

export interface PromiseEvent extends PromiseReceived {
  readonly type: 'PROMISE';
  readonly ballot: Ballot;
}

export interface AcceptedEvent {
  readonly type: 'ACCEPTED';
  readonly from: Address;
  readonly ballot: Ballot;
}

export interface RejectEvent extends RejectReceived {
  readonly type: 'REJECT';
  readonly ballot: Ballot;
  readonly phase: RejectedPhase;
}

/** The local learner knows the decision. */
export interface LearnedEvent {
  readonly type: 'LEARNED';
}

/** A server acknowledged the decision. */
export interface AnsweredEvent {
  readonly type: 'ANSWERED';
  readonly from: Address;
}

export type AcceptorReplyEvent = PromiseEvent | AcceptedEvent | RejectEvent;
export type ProposerEvent =
  | ProposeEvent
  | RetryEvent
  | AcceptorReplyEvent
  | LearnedEvent
  | AnsweredEvent;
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
      'ask to accept': assign(({ context, event }) =>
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
      'tell it again': assign(({ context }) => decisionResending.resendDecision(rules, context)),
      'note who knows': assign(({ context, event }) =>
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
                actions: 'ask to accept',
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
              actions: 'tell it again',
            },
            ANSWERED: { guard: 'first answer, policy until-answered', actions: 'note who knows' },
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
