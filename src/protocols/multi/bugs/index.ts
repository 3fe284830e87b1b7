import { applyBugs, type BugGroup } from '../../shared/bug.ts';
import { getLeaderOverridesWithBugs } from '../editions.ts';
import { createMultiPeerWithRules, type MultiActor } from '../router.ts';
import { getCorrectMultiRules, type MultiRules } from '../rules.ts';
import type { MultiSettings } from '../settings.ts';
import { ACCEPTOR_BUGS } from './acceptor.ts';
import type { MultiBug } from './defineBug.ts';
import { ELECTION_BUGS } from './election.ts';
import { LEARNER_BUGS } from './learner.ts';
import { PROPOSING_BUGS } from './proposing.ts';

export type { MultiBug } from './defineBug.ts';

/**
 * The bugs of Multi-Paxos, grouped by topic. The bugs of the key/value service are not included.
 */
export const MULTI_BUG_GROUPS: readonly BugGroup<MultiRules>[] = [
  { role: 'Leader: counting and proposing', rules: PROPOSING_BUGS },
  { role: 'Acceptor', rules: ACCEPTOR_BUGS },
  { role: 'Elections and heartbeats', rules: ELECTION_BUGS },
  { role: 'Applying and clearing the log', rules: LEARNER_BUGS },
];

export const MULTI_BUGS: readonly MultiBug[] = MULTI_BUG_GROUPS.flatMap(({ rules }) => rules);

export function createMultiPeerWithBugs(
  settings: MultiSettings,
  bugs: readonly MultiBug[],
): MultiActor {
  const correct = getCorrectMultiRules(settings);
  const leader = { ...correct.leader, ...getLeaderOverridesWithBugs(settings.edition) };
  return createMultiPeerWithRules(applyBugs({ ...correct, leader }, bugs), settings);
}
