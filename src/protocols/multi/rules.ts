import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules.ts';
import { getLeaderOverrides } from './editions.ts';
import { ELECTION_RULES } from './electionRules.ts';
import { LEARNER_RULES, type LearnerRules } from './learnerRules.ts';
import { type LeaderRules, PROPOSING_RULES } from './proposingRules.ts';
import { type DurableMultiServer, type MultiServer, toDurableMultiServer } from './server.ts';
import type { MultiSettings } from './settings.ts';

/**
 * All decisions that a Multi-Paxos server's correctness depends on, by role. The server's state
 * machines are built from these rules.
 */
export interface MultiRules {
  readonly acceptor: AcceptorRules;
  readonly learner: LearnerRules;
  readonly leader: LeaderRules;
  /** The state that survives a crash if the disk is intact. */
  toDurable(server: MultiServer): DurableMultiServer;
}

export function getCorrectMultiRules({ edition }: Pick<MultiSettings, 'edition'>): MultiRules {
  return {
    acceptor: ACCEPTOR_RULES,
    learner: LEARNER_RULES,
    leader: { ...ELECTION_RULES, ...PROPOSING_RULES, ...getLeaderOverrides(edition) },
    toDurable: toDurableMultiServer,
  };
}
