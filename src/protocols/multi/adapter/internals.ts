import type { ActionsByRule, ProtocolInternals } from '../../../cluster/internals';
import { acceptorMachine, leaderMachine, learnerMachine } from '..';
import { MULTI_PSEUDOCODE } from '../pseudocode';
import type { MultiRuleId } from '../ruleDescriptions';

/**
 * Omits rules that fire only alongside another, such as a new leader's adoptions or a heartbeat's
 * resends.
 */
const ACTIONS_BY_RULE: ActionsByRule<MultiRuleId> = {
  'acceptor.adopt': ['adopt'],
  'acceptor.promiseAgain': ['promise again'],
  'acceptor.refuseP1A': ['refuse the P1A'],
  'acceptor.vote': ['accept'],
  'acceptor.refuseP2A': ['refuse the P2A'],
  'acceptor.ignoreCleared': ['ignore the cleared slot'],
  'leader.miss': ['count a miss'],
  'leader.elect': ['run phase 1'],
  'leader.askAgain': ['ask again'],
  'leader.follow': ['follow the higher ballot'],
  'leader.stepDown': ['step down', 'step down for a while'],
  'leader.leaveLead': ['leave the lead to others'],
  'leader.noQuorum': ['give up the ballot'],
  'leader.askFirst': ['ask first'],
  'leader.answerFirst': ['say whether it hears a leader', 'say that it leads'],
  'leader.countUnled': ['count who hears no leader'],
  'leader.countPromise': ['count the promise'],
  'leader.ignorePromise': ['ignore the promise'],
  'leader.lead': ['lead'],
  'leader.propose': ['propose'],
  'leader.proposeNothing': ['propose nothing new'],
  'leader.dropRequest': ['drop the request'],
  'leader.countVote': ['count the vote'],
  'leader.decide': ['decide'],
  'leader.ignoreVote': ['ignore the vote'],
  'leader.sendP1A': ['send it the P1A'],
  'leader.beat': ['send heartbeats'],
  'leader.noteExecuted': ['keep it in step'],
  'learner.execute': ['learn and execute'],
  'learner.hole': ['learn and execute'],
  'log.clear': ['clear'],
};

export const multiInternals: ProtocolInternals = {
  pseudocode: MULTI_PSEUDOCODE,
  machines: {
    leader: leaderMachine,
    acceptor: acceptorMachine,
    learner: learnerMachine,
  },
  actionsByRule: ACTIONS_BY_RULE,
};
