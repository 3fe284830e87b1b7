/* Apart from the listing, which only the screens that show it download. */

import type { ListRulesRun } from '../shared/pseudocode.ts';
import type { PmmcServer } from './server.ts';

export const listPmmcRulesRun: ListRulesRun<PmmcServer> = ({ reported, getStateBefore }) =>
  reported.flatMap((one) => {
    if (one.rule !== 'leader.pong') return one;
    const hasRival = Boolean(getStateBefore().leader?.context.preemptedBy);
    return [one, { ...one, rule: hasRival ? 'leader.pongRival' : 'leader.pongOwn' }];
  });
