import type { Actor } from '../../../base/actor';
import { varied, type WrongRuleGroup } from '../../wrongRule';
import type { Message } from '../messages';
import type { Peer } from '../peer';
import { type Call, makePaxosPeer } from '../routing';
import { type BasicRules, rightRules } from '../rules';
import type { Settings } from '../settings';
import { ACCEPTORS } from './acceptors';
import { BALLOTS } from './ballots';
import { FORGETTING } from './forgetting';
import { INSTANCES } from './instances';
import { QUORUMS } from './quorums';
import { ROUNDS } from './rounds';
import { VALUES } from './values';
import type { BasicWrongRule } from './vary';

export type { BasicWrongRule } from './vary';

/** The wrong rules of the MIT lab's library, the unsafe ones of a group first. */
export const BASIC_BUG_LAB: readonly WrongRuleGroup<BasicRules>[] = [
  { role: 'Acceptor', rules: ACCEPTORS },
  { role: 'Which value', rules: VALUES },
  { role: 'Quorums and counting', rules: QUORUMS },
  { role: 'Ballots', rules: BALLOTS },
  { role: 'Rounds and retries', rules: ROUNDS },
  { role: 'Many instances', rules: INSTANCES },
  { role: 'Forgetting: Done, Min, Max', rules: FORGETTING },
];

export const BASIC_WRONG_RULES: readonly BasicWrongRule[] = BASIC_BUG_LAB.flatMap(
  ({ rules }) => rules,
);

/** A peer of such a cluster, with these rules wrong. Its states do not say which are. */
export function paxosPeerOf(
  settings: Settings,
  wrong: readonly BasicWrongRule[] = [],
): Actor<Peer, Message, Call> {
  return makePaxosPeer(varied(rightRules(settings), wrong));
}
