import type { Branch } from '../../history/branch.ts';
import { cursorAt } from '../../history/visibleChanges.ts';
import { findRoundEnd } from '../facts/openRound.ts';
import { hasPart } from './milestones.ts';
import { getStops } from './stops.ts';

/**
 * Returns the event at which to show a slot's round as finished. This is where its client has the
 * answer, or where nothing is left to play. It is always before the next round, and before any
 * later crash or repair.
 * @param step any event of the round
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
