import { ACCEPTOR_RULES, type AcceptorRules } from './acceptorRules';
import { ELECTION_RULES } from './electionRules';
import { LEARNER_RULES, type LearnerRules } from './learnerRules';
import { type LeaderRules, PROPOSING_RULES } from './proposingRules';
import { type DurableMulti, keepDurable, type MultiServer } from './server';
import type { Settings } from './settings';

/** Every decision in which a server of Multi-Paxos can go wrong, role by role; its machines are made of them. */
export interface MultiRules {
  readonly acceptor: AcceptorRules;
  readonly learner: LearnerRules;
  readonly leader: LeaderRules;
  /** What a crash leaves behind when the storage is kept. */
  survives(server: MultiServer): DurableMulti;
}

/** Correct Multi-Paxos, in its first edition. */
export const RIGHT_RULES: MultiRules = {
  acceptor: ACCEPTOR_RULES,
  learner: LEARNER_RULES,
  leader: { ...ELECTION_RULES, ...PROPOSING_RULES },
  survives: keepDurable,
};

/** What the second edition decides otherwise. */
const SECOND: Partial<LeaderRules> = {
  // Two commands handed over by hand are two, whatever their text; only a clerk asks again for the same one.
  mayBeRepeated: ({ isRequest }) => isRequest === true,
  // It could execute nothing and answer nobody; whoever cleared these slots has executed them, and can lead.
  canCatchUp: ({ executed }, { cleared }) => cleared <= executed,
};

const RIGHT_RULES_2: MultiRules = {
  ...RIGHT_RULES,
  leader: { ...RIGHT_RULES.leader, ...SECOND },
};

const RIGHT_RULES_3: MultiRules = {
  ...RIGHT_RULES_2,
  leader: { ...RIGHT_RULES_2.leader, checksQuorum: true },
};

/** Correct Multi-Paxos in this edition. */
export const rightRulesOf = ({ edition }: Pick<Settings, 'edition'>): MultiRules =>
  ({ 1: RIGHT_RULES, 2: RIGHT_RULES_2, 3: RIGHT_RULES_3 })[edition];
