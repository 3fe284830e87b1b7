/*
 * Finds the event at which a slot or a request is first decided on a branch of the run. That event
 * may be later than the one that the user is viewing.
 */

import { createAppendOnlyIndex, getItemsAt } from '../../../history/appendOnlyIndex.ts';
import type { RunTrace, TracedRequest } from '../../../history/runTrace.ts';
import type { DecisionEvent, SlotEvent } from '../../../history/slotTrace.ts';

export const isFirstDecision = (event: SlotEvent): event is DecisionEvent =>
  event.kind === 'decision' && event.isFirst;

const indexByValue = createAppendOnlyIndex((event: SlotEvent) =>
  isFirstDecision(event) ? event.value : null,
);

export function findRequestDecision(
  { slotEvents }: RunTrace,
  request: TracedRequest,
): DecisionEvent | undefined {
  return getItemsAt(slotEvents, indexByValue(slotEvents).get(request.value))
    .filter(isFirstDecision)
    .find(({ eventIndex }) => eventIndex >= request.eventIndex);
}

const indexBySlot = createAppendOnlyIndex((event: SlotEvent) =>
  isFirstDecision(event) ? event.slot : null,
);

export function findSlotDecision(
  { slotEvents }: RunTrace,
  slot: number,
): DecisionEvent | undefined {
  return getItemsAt(slotEvents, indexBySlot(slotEvents).get(slot)).find(isFirstDecision);
}
