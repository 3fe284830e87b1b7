import { LOG_ACCEPTOR_SUMMARY } from '../../shared/logAcceptorSummary.ts';
import type { RoleSummary } from '../../shared/roleStatecharts.ts';

export const ROLE_SUMMARIES: Readonly<Record<string, RoleSummary>> = {
  replica: {
    reasons: {
      'take the request': 'a new request came',
      'perform and propose': 'told of a decision',
      'ask again': 'a decision is overdue',
      'send missing decisions': 'another replica is behind',
    },
    routineReasons: {
      'ignore the request': 'it has that request already',
      'ignore the decision': 'it knew that already',
      RETRY: 'no decision is overdue',
      REPORT_DUE: 'a progress report is due',
    },
  },
  leader: {
    usualPath: ['scouting', 'active'],
    reasons: {
      BEGIN: 'the server started',
      PROPOSE: 'a replica proposed a value',
      'slot is decided': 'the slot is already decided',
      'its rival is not in the configuration': 'its rival was removed',
      'take over': 'its scout won a majority',
      PREEMPTED: 'it saw a higher ballot',
      PROMISED: 'it watches a new rival',
      'second miss in a row': 'its rival does not answer',
      'its rival waits for it': 'its rival is waiting too',
      BACKOFF: 'it has waited long enough',
    },
    routineReasons: {
      PING: 'a rival asked if it is up',
      PONG: 'its rival answered',
      'its rival answered': 'its rival answered',
      'ping it once more': 'its rival missed a ping',
      DONE: 'told of a decision',
      'adopted already': 'it has a majority already',
      'slot is cleared': 'the slot is cleared',
      CLEAR: 'old slots can be cleared',
    },
  },
  scout: {
    usualPath: ['waiting', 'adopted'],
    reasons: {
      BEGIN: 'its leader needs promises',
      'ask again': 'promises are still missing',
      'report adopted': 'a majority promised',
      'report preempted': 'it saw a higher ballot',
      RECONFIGURED: 'the acceptors changed',
    },
    routineReasons: {
      'count the promise': 'too few promises so far',
      'wait a little longer': 'promises may still come',
    },
  },
  commander: {
    usualPath: ['waiting', 'decided'],
    reasons: {
      BEGIN: 'its leader needs votes',
      'ask again': 'votes are still missing',
      'tell the replicas': 'a majority accepted',
      'report preempted': 'it saw a higher ballot',
      'send it the P1A': 'a server has not promised',
      DECIDED: 'the slot is already decided',
      'slot is cleared': 'the slot is cleared',
    },
    routineReasons: {
      'count the vote': 'too few votes so far',
      'wait a little longer': 'votes may still come',
    },
  },
  acceptor: LOG_ACCEPTOR_SUMMARY,
  lease: {
    reasons: {
      'ask for the lease': 'its leader needs a lease',
      'take the lease': 'a majority granted it',
      'back off': 'no majority granted it',
      'lease runs out': 'the lease ran out',
      RECONFIGURED: 'the acceptors changed',
    },
    routineReasons: {
      'ask again': 'grants are still missing',
      'count the grant': 'a grant arrived',
      'came after the lease ended': 'the grant came too late',
      'ask to renew it': 'the lease ends soon',
      'renew the lease': 'a majority renewed it',
    },
  },
};
