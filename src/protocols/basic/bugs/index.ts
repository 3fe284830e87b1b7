import type { Actor } from '#simulator/actor';
import { applyBugs, type BugGroup } from '../../shared/bug.ts';
import type { BasicMessage } from '../messages.ts';
import type { Peer } from '../peer.ts';
import { type BasicCall, createPeerWithRules } from '../router.ts';
import { type BasicRules, getCorrectBasicRules } from '../rules.ts';
import type { BasicSettings } from '../settings.ts';
import { ACCEPTOR_BUGS } from './acceptors.ts';
import { BALLOT_BUGS } from './ballots.ts';
import { GC_BUGS } from './garbageCollection.ts';
import { INSTANCE_BUGS } from './instances.ts';
import type { BasicBug } from './overrides.ts';
import { QUORUM_BUGS } from './quorums.ts';
import { ROUND_BUGS } from './rounds.ts';
import { VALUE_SELECTION_BUGS } from './values.ts';

export type { BasicBug } from './overrides.ts';

/**
 * The bugs of basic Paxos, grouped by topic. Within each group, bugs that violate safety come
 * first.
 */
export const BASIC_BUG_GROUPS: readonly BugGroup<BasicRules>[] = [
  { role: 'Acceptor', rules: ACCEPTOR_BUGS },
  { role: 'Which value', rules: VALUE_SELECTION_BUGS },
  { role: 'Quorums and counting', rules: QUORUM_BUGS },
  { role: 'Ballots', rules: BALLOT_BUGS },
  { role: 'Rounds and retries', rules: ROUND_BUGS },
  { role: 'Many instances', rules: INSTANCE_BUGS },
  { role: 'Forgetting: Done, Min, Max', rules: GC_BUGS },
];

export const BASIC_BUGS: readonly BasicBug[] = BASIC_BUG_GROUPS.flatMap(({ rules }) => rules);

/**
 * Creates a peer with these bugs enabled. The peer's state does not record which bugs are enabled.
 */
export function createBasicPeer(
  settings: BasicSettings,
  bugs: readonly BasicBug[] = [],
): Actor<Peer, BasicMessage, BasicCall> {
  return createPeerWithRules(applyBugs(getCorrectBasicRules(settings), bugs));
}
