import type { ClusterEvent, ClusterOutcome } from '../../cluster/world';
import { isHeartbeat } from './messageLabels';

/** The rules that fire for a heartbeat that changes nothing. */
const ROUTINE_RULES: ReadonlySet<string> = new Set([
  'leader.beat',
  'learner.report',
  'leader.noteExecuted',
  'replica.report',
]);

const TIMERS: ReadonlySet<string> = new Set(['heartbeat', 'heartbeatCheck']);

/** True for the many heartbeats, replies and checks that change nothing of interest. */
export function isRoutineHeartbeat(event: ClusterEvent, outcome: ClusterOutcome): boolean {
  if (!outcome.explanations.every(({ rule }) => ROUTINE_RULES.has(rule))) return false;
  if (event.type === 'fire') return TIMERS.has(event.timer);
  return (
    event.type === 'deliver' && outcome.ended !== null && isHeartbeat(outcome.ended.wire.message)
  );
}
