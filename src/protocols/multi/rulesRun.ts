/*
 * Determines which rules to highlight in the Multi-Paxos pseudocode for an event. This is separate
 * from `pseudocode.ts`, so that only the screens that show the pseudocode have to download that
 * file.
 */

import type { ListRulesRun } from '../shared/pseudocode.ts';
import type { MultiServer } from './server.ts';
import { HEARTBEAT_CHECK_TIMER } from './settings.ts';

export const listMultiRulesRun: ListRulesRun<MultiServer> = (step) => {
  const { reported, trigger, getStateBefore } = step;
  // In the pseudocode, the key/value service drops a follower's request itself, whereas the code
  // leaves that to the leader's machine.
  if (trigger === 'request')
    return reported.map((one) =>
      one.rule === 'leader.dropRequest' ? { ...one, rule: 'service.dropRequest' } : one,
    );
  if (trigger !== HEARTBEAT_CHECK_TIMER || reported.length > 0) return reported;
  const { value, context } = getStateBefore().leader;
  return value === 'following' && context.heard
    ? [{ type: 'explain', rule: 'leader.findHeard', because: {} }]
    : [];
};
