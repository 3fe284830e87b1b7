import type { RoleSummary } from './roleStatecharts.ts';

/**
 * The short texts that explain an acceptor's transitions. Multi-Paxos and PMMC share them, because
 * their acceptors both make one promise for the whole log, by the same rules.
 */
export const LOG_ACCEPTOR_SUMMARY: RoleSummary = {
  verbs: {
    adopt: 'promises',
    accept: 'accepts',
    'reject the P1A': 'rejects',
    'reject the P2A': 'rejects',
  },
  meanings: { 'no promise': 'has promised nothing yet', promised: 'has promised a ballot' },
  reasons: {
    adopt: 'the highest ballot yet',
    accept: 'it promised this ballot',
    'reject the P1A': 'it has a higher promise',
    'reject the P2A': 'not the ballot it promised',
  },
  routineReasons: {
    'promise again': 'the same ballot again',
    'slot is cleared': 'the slot is cleared',
    CLEAR: 'old slots can be cleared',
  },
};
