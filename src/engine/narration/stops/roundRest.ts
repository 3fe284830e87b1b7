import type { Branch } from '../../history/branch';
import { cursorAt } from '../../history/visibleChanges';
import { findRoundEnd } from '../facts/openRound';
import { hasPart } from './milestones';
import { getStops } from './stops';

/**
 * The event after which a slot's round is best seen: where its client has the answer, or the run
 * rests. That is before any later round, and before a later crash or repair becomes the subject.
 * @param step an event of the round
 */
export function findRoundRest(branch: Branch, slot: number, step: number): number {
  const { trace, length, eventAt } = branch;
  const isOnMessage = (at: number): boolean => 'wire' in (eventAt(at) ?? {});
  const actedAt = trace.actions.find((at) => at > step && !isOnMessage(at)) ?? Infinity;
  const limit = Math.min(actedAt - 1, findRoundEnd({ trace, eventIndex: length }, slot, step));
  for (const { step: stop, milestone } of getStops(cursorAt(branch, step))) {
    if (stop.eventIndex >= limit) break;
    const isEnd = milestone === null || hasPart(milestone, 'answered');
    if (isEnd && stop.eventIndex >= step) return stop.eventIndex;
  }
  return limit;
}
