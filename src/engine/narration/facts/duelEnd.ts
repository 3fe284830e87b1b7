/* Tracks how a duel between proposers ends after the user switches on backoff. */

import type { DecisionEvent } from '../../history/slotTrace.ts';
import { listBetween } from '../../history/traceQueries.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { type Duel, findInterruptedDuel } from '../../snapshot/duel.ts';
import type { RunSource } from './recentEvents.ts';

export interface DuelEnd extends Duel {
  /** The event that changed the timeouts. `before` is the state just before that event. */
  readonly changedAt: number;
  readonly before: Snapshot;
  /** The first decision in the duel's slot, once there is one. */
  readonly decision: DecisionEvent | undefined;
}

/**
 * If the user's latest action was to change the timeouts during a duel of proposers, returns that
 * duel. Returns null once time has moved past the first decision in the duel's slot.
 */
export function findDuelEnd({ trace, records, eventIndex, snapshot }: RunSource): DuelEnd | null {
  const changedAt = trace.timeoutChanges.findLast((at) => at <= eventIndex);
  if (changedAt === undefined) return null;
  const hasActedSince =
    trace.actions.some((at) => at > changedAt && at <= eventIndex) ||
    listBetween(trace.requests, changedAt, eventIndex, 1).length > 0;
  const before = hasActedSince ? undefined : records.snapshotAt(changedAt - 1);
  const duel = before && findInterruptedDuel(before, snapshot);
  if (!duel) return null;
  const decision = listBetween(trace.slotEvents, changedAt, eventIndex)
    .filter((event) => event.kind === 'decision')
    .find(({ slot }) => slot === duel.slot);
  const isOver = decision && records.eventAt(decision.eventIndex)?.at !== snapshot.world.now;
  return isOver ? null : { ...duel, changedAt, before, decision };
}
