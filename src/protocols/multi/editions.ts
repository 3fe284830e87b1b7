import type { Edition } from '../shared/edition.ts';
import type { LeaderRules } from './proposingRules.ts';

// This file has the rules in which earlier editions (versions of the protocol's behaviour) differ
// from the latest. Saved runs are replayed with their own edition's rules. A transition that exists
// only in some editions says so in its `meta`.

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
 * Returns further overrides of the leader's rules for an earlier edition (version of the protocol),
 * which apply only while a bug is enabled. In edition 1, the leader then announces every executed
 * slot as decided, even one in which it proposed another value.
 */
export function getLeaderOverridesWithBugs(edition: Edition): Partial<LeaderRules> {
  return edition < 2 ? { decidedUpTo: (_leader, { executed }) => executed } : {};
}
