import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import { ELECTION_RULES } from './electionRules';
import { LEARNER_RULES, type LearnerRules } from './learnerRules';
import { type LeaderRules, PROPOSING_RULES } from './proposingRules';
import { type DurableMultiServer, type MultiServer, toDurableMultiServer } from './server';
import type { MultiSettings } from './settings';

/**
 * All decisions that a Multi-Paxos server's correctness depends on, by role. Its machines are built
 * from them.
 */
export interface MultiRules {
  readonly acceptor: AcceptorRules;
  readonly learner: LearnerRules;
  readonly leader: LeaderRules;
  /** The state that survives a crash if the disk is intact. */
  toDurable(server: MultiServer): DurableMultiServer;
}

/** Edition 1. */
export const CORRECT_MULTI_RULES: MultiRules = {
  acceptor: ACCEPTOR_RULES,
  learner: LEARNER_RULES,
  leader: { ...ELECTION_RULES, ...PROPOSING_RULES },
  toDurable: toDurableMultiServer,
};

const SECOND_EDITION: Partial<LeaderRules> = {
  // Two directly submitted commands are distinct even if their text is equal; only clerks retry.
  mayBeRepeated: ({ isRequest }) => isRequest === true,
  // Otherwise it could execute nothing and answer no one. The server that garbage-collected these
  // slots has executed them and can lead.
  canCatchUp: ({ executed }, { cleared }) => cleared <= executed,
};

const CORRECT_MULTI_RULES_V2: MultiRules = {
  ...CORRECT_MULTI_RULES,
  leader: { ...CORRECT_MULTI_RULES.leader, ...SECOND_EDITION },
};

const CORRECT_MULTI_RULES_V3: MultiRules = {
  ...CORRECT_MULTI_RULES_V2,
  leader: { ...CORRECT_MULTI_RULES_V2.leader, checksQuorum: true },
};

export const getCorrectMultiRules = ({ edition }: Pick<MultiSettings, 'edition'>): MultiRules =>
  ({ 1: CORRECT_MULTI_RULES, 2: CORRECT_MULTI_RULES_V2, 3: CORRECT_MULTI_RULES_V3 })[edition];
