import { assign, setup } from 'xstate';
import {
  createRoleStepper,
  type Outbox,
  type RoleState,
  type RoleStepper,
} from '../../sim/stepper';
import type { ClearEvent } from './acceptorRules';
import * as election from './electionRules';
import type {
  BallotSeenEvent,
  HeartbeatReplyEvent,
  LeaderContext,
  LeaderEvent,
  P1BEvent,
  P2BEvent,
  PreVoteEvent,
  PreVoteReplyEvent,
  ProposeEvent,
  WithLog,
} from './leaderTypes';
import * as preVote from './preVoteRules';
import * as proposing from './proposingRules';
import type { MultiRoleMessage } from './roleMessages';

export type LeaderState = RoleState<LeaderContext>;

const setUp = (leaderRules: proposing.LeaderRules) =>
  setup({
    types: {} as { context: LeaderContext & Outbox<MultiRoleMessage>; events: LeaderEvent },
    guards: {
      'is alone': ({ context }) => context.servers.length === 1,
      'heard from the leader': ({ context }) => context.heard,
      'second miss in a row': ({ context }) => leaderRules.hasTimedOut(context),
      'second miss in a row, policy pre-vote': ({ context }) =>
        leaderRules.hasTimedOut(context) && context.preemption === 'pre-vote',
      'no majority answers, edition 3, policy pre-vote': ({ context }) =>
        preVote.hasLostQuorum(leaderRules, context),
      'no majority promises, edition 3, policy pre-vote': ({ context }) =>
        preVote.hasFailedElection(leaderRules, context),
      'edition 3, policy pre-vote': ({ context }) => preVote.checksQuorum(leaderRules, context),
      'answers this ballot, edition 3, policy pre-vote': ({ context, event }) =>
        preVote.isNewResponder(leaderRules, context, event as BallotSeenEvent),
      'completes a majority that hears no leader': ({ context, event }) =>
        preVote.completesMajority(leaderRules, context, event as PreVoteReplyEvent),
      'ballot > any seen': ({ context, event }) =>
        leaderRules.isHigher(context, event as BallotSeenEvent),
      'ballot > any seen, policy retry': ({ context, event }) =>
        leaderRules.isHigher(context, event as BallotSeenEvent) && context.preemption === 'retry',
      'ballot > any seen, policy backoff': ({ context, event }) =>
        leaderRules.isHigher(context, event as BallotSeenEvent) && context.preemption === 'backoff',
      'first sign of the leader': ({ context, event }) =>
        election.isFirstSignOfLife(leaderRules, context, event as BallotSeenEvent),
      'completes a majority of promises': ({ context, event }) =>
        election.completesPromises(leaderRules, context, event as P1BEvent),
      'is told of cleared slots that it lacks': ({ context, event }) =>
        election.cannotCatchUp(leaderRules, context, event as WithLog<P1BEvent>),
      'first promise of this ballot': ({ context, event }) =>
        election.isFirstPromise(leaderRules, context, event as P1BEvent),
      'completes a majority of votes': ({ context, event }) =>
        proposing.completesVotes(leaderRules, context, event as WithLog<P2BEvent>),
      'first vote for this P2A': ({ context, event }) =>
        proposing.isFirstVote(leaderRules, context, event as P2BEvent),
      'has not adopted this ballot': ({ context, event }) =>
        leaderRules.needsP1A(context, event as P2BEvent),
      'answers this leadership': ({ context, event }) =>
        proposing.isReplyToCurrentBallot(context, event as HeartbeatReplyEvent),
      'is pending or in the log': ({ context, event }) =>
        proposing.isDuplicateCommand(leaderRules, context, event as WithLog<ProposeEvent>),
    },
    actions: {
      'begin to listen': assign(({ context }) => election.startElectionTimer(context)),
      'run phase 1': assign(({ context, event }) =>
        election.startElection(leaderRules, context, event),
      ),
      'ask again': assign(({ context }) => election.resendP1A(context)),
      'listen on': assign(({ context }) => election.resetElectionTimer(context)),
      'count a miss': assign(({ context }) => election.countMissedCheck(context)),
      'ask first': assign(({ context }) => preVote.startPreVote(leaderRules, context)),
      'note who answers': assign(({ context, event }) =>
        preVote.recordResponder(context, event as BallotSeenEvent),
      ),
      'check for a majority': assign(({ context }) => preVote.checkQuorum(context)),
      'give up the ballot': assign(({ context }) => preVote.stepDownWithoutQuorum(context)),
      'count who hears no leader': assign(({ context, event }) =>
        preVote.countPreVoteReply(leaderRules, context, event as PreVoteReplyEvent),
      ),
      'say whether it hears a leader': assign(({ context, event }) =>
        preVote.answerPreVote(context, event as PreVoteEvent),
      ),
      'say that it leads': assign(({ context, event }) =>
        preVote.answerPreVoteAsLeader(context, event as PreVoteEvent),
      ),
      'follow the higher ballot': assign(({ context, event }) =>
        election.followBallot(context, event as BallotSeenEvent),
      ),
      'step down': assign(({ context, event }) =>
        election.stepDown(leaderRules, context, event as BallotSeenEvent),
      ),
      'step down for a while': assign(({ context, event }) =>
        election.backOff(leaderRules, context, event as BallotSeenEvent),
      ),
      'reset the timeout': assign({ heard: true, outbox: [] }),
      'count the promise': assign(({ context, event }) =>
        election.countPromise(context, event as WithLog<P1BEvent>),
      ),
      'leave the lead to others': assign(({ context, event }) =>
        election.abandonElection(leaderRules, context, event as WithLog<P1BEvent>),
      ),
      'ignore the promise': assign(({ context, event }) =>
        election.ignorePromise(context, event as P1BEvent),
      ),
      lead: assign(({ context, event }) => ({
        ...proposing.becomeLeader(leaderRules, context, event as WithLog<P1BEvent>),
        ...preVote.getInitialResponders(leaderRules, context, event as P1BEvent),
      })),
      propose: assign(({ context, event }) =>
        proposing.propose(leaderRules, context, event as WithLog<ProposeEvent>),
      ),
      'propose nothing new': assign(({ context, event }) =>
        proposing.ignoreDuplicate(context, event as WithLog<ProposeEvent>),
      ),
      'drop the request': assign(({ context, event }) =>
        proposing.dropRequest(context, event as ProposeEvent),
      ),
      'count the vote': assign(({ context, event }) =>
        proposing.countVote(context, event as P2BEvent),
      ),
      decide: assign(({ context, event }) => proposing.decide(context, event as P2BEvent)),
      'send it the P1A': assign(({ context, event }) =>
        proposing.sendP1A(context, event as P2BEvent),
      ),
      'ignore the vote': assign(({ context, event }) =>
        proposing.ignoreVote(context, event as WithLog<P2BEvent>),
      ),
      'send heartbeats': assign(({ context, event }) =>
        proposing.sendHeartbeats(leaderRules, context, event),
      ),
      'help it catch up': assign(({ context, event }) =>
        proposing.handleHeartbeatReply(leaderRules, context, event as WithLog<HeartbeatReplyEvent>),
      ),
      clear: assign(({ context, event }) =>
        proposing.garbageCollect(context, event as WithLog<ClearEvent>),
      ),
    },
  });

const always = { CLEAR: { actions: 'clear' } } as const;
const passive = {
  ...always,
  PRE_VOTE: { actions: 'say whether it hears a leader' },
  PROPOSE: { actions: 'drop the request' },
  P2B: { actions: 'ignore the vote' },
} as const;
const preempted = [
  { guard: 'ballot > any seen, policy retry', target: 'electing', actions: 'run phase 1' },
  {
    guard: 'ballot > any seen, policy backoff',
    target: 'backing off',
    actions: 'step down for a while',
  },
  { guard: 'ballot > any seen', target: 'following', actions: 'step down' },
] as const;

const createLeaderMachine = (leaderRules: proposing.LeaderRules) =>
  setUp(leaderRules).createMachine({
    id: 'leader',
    context: { ...election.createLeaderContext(1, [1], {}), outbox: [] },
    initial: 'following',
    states: {
      following: {
        on: {
          ...passive,
          BEGIN: [
            { guard: 'is alone', target: 'electing', actions: 'run phase 1' },
            { actions: 'begin to listen' },
          ],
          CHECK: [
            { guard: 'heard from the leader', actions: 'listen on' },
            { guard: 'second miss in a row, policy pre-vote', actions: 'ask first' },
            { guard: 'second miss in a row', target: 'electing', actions: 'run phase 1' },
            { actions: 'count a miss' },
          ],
          SEEN: [
            { guard: 'ballot > any seen', actions: 'follow the higher ballot' },
            { guard: 'first sign of the leader', actions: 'reset the timeout' },
          ],
          P1B: { actions: 'ignore the promise' },
          PRE_VOTE_REPLY: [
            {
              guard: 'completes a majority that hears no leader',
              target: 'electing',
              actions: 'run phase 1',
            },
            { actions: 'count who hears no leader' },
          ],
        },
      },
      electing: {
        on: {
          ...passive,
          CHECK: [
            {
              guard: 'no majority promises, edition 3, policy pre-vote',
              target: 'following',
              actions: 'give up the ballot',
            },
            { actions: 'ask again' },
          ],
          SEEN: preempted,
          P1B: [
            {
              guard: 'is told of cleared slots that it lacks',
              target: 'following',
              actions: 'leave the lead to others',
            },
            { guard: 'completes a majority of promises', target: 'leading', actions: 'lead' },
            { guard: 'first promise of this ballot', actions: 'count the promise' },
            { actions: 'ignore the promise' },
          ],
        },
      },
      leading: {
        on: {
          ...always,
          PRE_VOTE: { actions: 'say that it leads' },
          CHECK: [
            {
              guard: 'no majority answers, edition 3, policy pre-vote',
              target: 'following',
              actions: 'give up the ballot',
            },
            { guard: 'edition 3, policy pre-vote', actions: 'check for a majority' },
            { actions: 'listen on' },
          ],
          HEARTBEAT_DUE: { actions: 'send heartbeats' },
          SEEN: [
            ...preempted,
            {
              guard: 'answers this ballot, edition 3, policy pre-vote',
              actions: 'note who answers',
            },
          ],
          P1B: [
            { guard: 'first promise of this ballot', actions: 'count the promise' },
            { actions: 'ignore the promise' },
          ],
          PROPOSE: [
            { guard: 'is pending or in the log', actions: 'propose nothing new' },
            { actions: 'propose' },
          ],
          P2B: [
            { guard: 'completes a majority of votes', actions: 'decide' },
            { guard: 'first vote for this P2A', actions: 'count the vote' },
            { guard: 'has not adopted this ballot', actions: 'send it the P1A' },
            { actions: 'ignore the vote' },
          ],
          HEARTBEAT_REPLY: { guard: 'answers this leadership', actions: 'help it catch up' },
        },
      },
      'backing off': {
        on: {
          ...passive,
          CHECK: { actions: 'listen on' },
          BACKOFF: { target: 'electing', actions: 'run phase 1' },
          SEEN: { guard: 'ballot > any seen', actions: 'follow the higher ballot' },
          P1B: { actions: 'ignore the promise' },
        },
      },
    },
  });

export type LeaderRole = RoleStepper<LeaderContext, MultiRoleMessage, LeaderEvent>;

/**
 * A server's proposer. It follows a leader, runs phase 1 when it hears from none, and proposes only
 * while leading. It combines PMMC's leader, scout and commanders, as DSLabs requires.
 */
export const createLeaderRole = (leaderRules: proposing.LeaderRules): LeaderRole =>
  createRoleStepper(createLeaderMachine(leaderRules));

export const leaderRole = createLeaderRole({
  ...election.ELECTION_RULES,
  ...proposing.PROPOSING_RULES,
});
export const leaderMachine = leaderRole.machine;
