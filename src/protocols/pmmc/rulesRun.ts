/*
 * Determines which rules to highlight in the PMMC pseudocode for an event. This is separate from
 * `pseudocode.ts`, so that only the screens that show the pseudocode have to download that file.
 */

import type { ListRulesRun } from '../shared/pseudocode.ts';
import type { PmmcServer } from './server.ts';

export const listPmmcRulesRun: ListRulesRun<PmmcServer> = ({ reported, getStateBefore }) =>
  reported.flatMap((one) => {
    if (one.rule !== 'leader.pong') return one;
    const hasRival = Boolean(getStateBefore().leader?.context.preemptedBy);
    return [one, { ...one, rule: hasRival ? 'leader.pongRival' : 'leader.pongOwn' }];
  });
