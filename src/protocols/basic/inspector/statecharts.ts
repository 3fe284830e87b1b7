import type { ActionsByRule, RoleStatecharts } from '../../protocolInspector';
import { acceptorMachine, learnerMachine, proposerMachine } from '..';
import type { BasicRuleId } from '../ruleDescriptions';

const ACTIONS_BY_RULE: ActionsByRule<BasicRuleId> = {
  'acceptor.promise': ['promise'],
  'acceptor.accept': ['accept'],
  'acceptor.rejectPrepare': ['reject prepare'],
  'acceptor.rejectAccept': ['reject accept'],
  'proposer.start': ['begin a round'],
  'proposer.retry': ['begin a round'],
  'proposer.countPromise': ['count the promise'],
  'proposer.adoptHighest': ['send accepts'],
  'proposer.proposeOwn': ['send accepts'],
  'proposer.countVote': ['count the vote'],
  'proposer.decide': ['announce the decision'],
  'proposer.noteRejection': ['note the rejection'],
  'proposer.loseRound': ['lose the round'],
  'proposer.ignoreReply': ['ignore a late reply'],
  'proposer.keepDriving': ['keep driving'],
  'proposer.stop': ['stop'],
  'proposer.tellAgain': ['retransmit'],
  'proposer.noteAnswer': ['count the ack'],
  'learner.learn': ['learn'],
  'learner.hearAgain': ['hear again'],
};

export const statecharts: RoleStatecharts = {
  machines: {
    proposer: proposerMachine,
    acceptor: acceptorMachine,
    learner: learnerMachine,
  },
  actionsByRule: ACTIONS_BY_RULE,
  getMachineEvent: ({ because }) =>
    typeof because.reply === 'string' ? because.reply.toUpperCase() : null,
};
