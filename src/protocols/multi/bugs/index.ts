import { applyBugs, type BugGroup } from '../../../paxos/bug';
import { createMultiPeerWithRules, type MultiActor } from '../router';
import { CORRECT_MULTI_RULES, getCorrectMultiRules, type MultiRules } from '../rules';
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

/** Edition 1 exactly as released, so that old runs with bugs replay unchanged. */
const FIRST_RELEASE_RULES: MultiRules = {
  ...CORRECT_MULTI_RULES,
  leader: { ...CORRECT_MULTI_RULES.leader, decidedUpTo: (_leader, { executed }) => executed },
};

export function createMultiPeerWithBugs(
  settings: MultiSettings,
  bugs: readonly MultiBug[],
): MultiActor {
  return createMultiPeerWithRules(
    applyBugs(settings.edition === 1 ? FIRST_RELEASE_RULES : getCorrectMultiRules(settings), bugs),
    settings,
  );
}
