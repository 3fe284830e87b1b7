import { LOG_ACCEPTOR_SUMMARY } from '../../shared/logAcceptorSummary.ts';
import type { RoleSummary } from '../../shared/roleStatecharts.ts';

export const ROLE_SUMMARIES: Readonly<Record<string, RoleSummary>> = {
  leader: {
    usualPath: ['following', 'electing', 'leading'],
    verbs: {
      'run phase 1': 'campaigns',
      lead: 'leads',
      decide: 'decides',
      'step down': 'steps down',
      'step down for a while': 'steps down',
    },
    reasons: {
      'is alone': 'it is the only server',
      'second miss in a row': 'it hears from no leader',
      'completes a majority that hears no leader': 'a majority hears no leader',
      'ballot > any seen': 'it saw a higher ballot',
      'no majority promises': 'no majority promised',
      'no majority answers': 'no majority answers it',
      'ask again': 'promises are still missing',
      'abandon the election': 'its log is too far behind',
      lead: 'a majority promised',
      propose: 'it has a value to propose',
      decide: 'a majority accepted',
      'send it the P1A': 'a server has not promised',
      BACKOFF: 'it has waited long enough',
    },
    routineReasons: {
      BEGIN: 'the server started',
      CHECK: 'its check timer ran out',
      'heard from the leader': 'it heard from the leader',
      'first sign of the leader': 'it heard from the leader',
      'count a miss': 'a heartbeat is missing',
      'note who answers': 'a follower answered',
      PRE_VOTE: 'asked if it hears a leader',
      PRE_VOTE_REPLY: 'a server answered',
      'drop the request': 'it is not the leader',
      'propose nothing new': 'it has that request already',
      'count the promise': 'one more promise',
      'ignore the promise': 'the promise is of no use',
      'count the vote': 'one more vote',
      'ignore the vote': 'the vote is of no use',
      HEARTBEAT_DUE: 'a heartbeat is due',
      HEARTBEAT_REPLY: 'a follower answered',
      CLEAR: 'old slots can be cleared',
    },
  },
  acceptor: LOG_ACCEPTOR_SUMMARY,
  learner: {
    meanings: { 'in order': 'has no hole in its log', hole: 'has a hole in its log' },
    reasons: {
      'leaves no hole': 'told of a decision',
      'learn and execute': 'an earlier slot is missing',
    },
    routineReasons: {
      'is already known': 'it learned nothing new',
      CLEAR: 'old slots can be cleared',
    },
  },
};
