import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { ALL_PRESENTERS } from '#protocols/registry/presenters';
import { isHeartbeat } from './messageTitles.ts';

const ROUTINE_RULES = new Set(ALL_PRESENTERS.flatMap(({ events }) => events.routineRules));
const TIMERS = new Set(ALL_PRESENTERS.flatMap(({ events }) => events.routineTimers));

/**
 * Whether the event is a heartbeat, a heartbeat reply or a periodic timer that changed nothing of
 * interest.
 */
export function isRoutineHeartbeat(event: ClusterEvent, outcome: ClusterOutcome): boolean {
  if (!outcome.explanations.every(({ rule }) => ROUTINE_RULES.has(rule))) return false;
  if (event.type === 'fire') return TIMERS.has(event.timer);
  return (
    event.type === 'deliver' && outcome.ended !== null && isHeartbeat(outcome.ended.wire.message)
  );
}
