import { applyBugs, type BugGroup } from '../../shared/bug';
import { getLeaderOverridesWithBugs } from '../editions';
import { createMultiPeerWithRules, type MultiActor } from '../router';
import { getCorrectMultiRules, type MultiRules } from '../rules';
import type { MultiSettings } from '../settings';
import { ACCEPTOR_BUGS } from './acceptor';
import type { MultiBug } from './defineBug';
import { ELECTION_BUGS } from './election';
import { LEARNER_BUGS } from './learner';
import { PROPOSING_BUGS } from './proposing';

export type { MultiBug } from './defineBug';

/** Excludes the bugs of the key/value service. */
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
