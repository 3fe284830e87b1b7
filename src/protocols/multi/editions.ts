import type { Edition } from '../shared/edition.ts';
import type { LeaderRules } from './proposingRules.ts';

// How earlier editions depart from the rules of the latest. Stored runs replay with them. A
// transition that exists only in some editions says so in its `meta`.

const BEFORE_EDITION_3: Partial<LeaderRules> = {
  // A leader keeps its ballot however few servers answer it.
  checksQuorum: () => false,
};

const BEFORE_EDITION_2: Partial<LeaderRules> = {
  // Commands with equal text are one command, even if they were submitted directly.
  mayBeRepeated: () => true,
  // A candidate leads even if it lacks slots that others have garbage-collected.
  canCatchUp: () => true,
};

export function getLeaderOverrides(edition: Edition): Partial<LeaderRules> {
  return { ...(edition < 3 && BEFORE_EDITION_3), ...(edition < 2 && BEFORE_EDITION_2) };
}

/**
 * Further overrides while a bug is enabled. In edition 1 the leader then announces every executed
 * slot, even one in which it proposed another value.
 */
export function getLeaderOverridesWithBugs(edition: Edition): Partial<LeaderRules> {
  return edition < 2 ? { decidedUpTo: (_leader, { executed }) => executed } : {};
}
