/* A visit takes the whole screen to an earlier moment, and remembers the one that it has left. */

import { findSlotDecision } from '../../narration/facts/slots/firstDecisions.ts';
import type { SessionState } from './state.ts';

/** Whether a click on this slot goes to its round. During a visit, that may lie ahead. */
export function canVisitSlot(
  { trace, eventIndex, visitOrigin }: SessionState,
  slot: number,
): boolean {
  const decision = findSlotDecision(trace, slot);
  return decision !== undefined && (decision.eventIndex <= eventIndex || visitOrigin !== null);
}

/** A visit ends once the run is another, or the user has come back by themselves. */
export function endsVisit(now: SessionState, before: SessionState): boolean {
  if (!now.visitOrigin) return false;
  const isOtherRun =
    now.undoable !== before.undoable || now.trace.messages !== before.trace.messages;
  const hasMoved = now.eventIndex !== before.eventIndex;
  return isOtherRun || (hasMoved && now.eventIndex >= now.visitOrigin.eventIndex);
}
