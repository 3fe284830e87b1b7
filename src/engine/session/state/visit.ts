/*
 * Rules for a visit, which is a temporary jump of the whole screen to an earlier event, such as the
 * round that decided a slot. A visit remembers the event from which the user jumped.
 */

import { findSlotDecision } from '../../narration/facts/slots/firstDecisions.ts';
import type { SessionState } from './state.ts';

/**
 * Whether clicking this slot can jump to the round that decided it. The decision must be at or
 * before the cursor, unless the user has already jumped back temporarily.
 */
export function canVisitSlot(
  { trace, eventIndex, visitOrigin }: SessionState,
  slot: number,
): boolean {
  const decision = findSlotDecision(trace, slot);
  return decision !== undefined && (decision.eventIndex <= eventIndex || visitOrigin !== null);
}

/**
 * Whether a state change ends a temporary jump to an earlier point. It ends if the run or branch
 * changes, or if the user moves forward to the point from which they jumped.
 */
export function endsVisit(now: SessionState, before: SessionState): boolean {
  if (!now.visitOrigin) return false;
  const isOtherRun =
    now.undoable !== before.undoable || now.trace.messages !== before.trace.messages;
  const hasMoved = now.eventIndex !== before.eventIndex;
  return isOtherRun || (hasMoved && now.eventIndex >= now.visitOrigin.eventIndex);
}
