import { bisectRight } from 'd3-array';
import type { Action } from '../../../history/externalEvents.ts';
import type { TracedMessage } from '../../../history/runTrace.ts';
import type { RunSource } from '../recentEvents.ts';

/**
 * Whether a delivered message was delayed: it did not arrive at its scheduled time, it was held
 * back, or it was in flight while the user chose the order of deliveries.
 */
export function wasDelayed(
  { trace: { actions }, records }: RunSource,
  message: TracedMessage,
): boolean {
  const { id, sentEventIndex, endEventIndex, endedAt, dueAt } = message;
  if (endEventIndex === null || endedAt === null) return false;
  if (endedAt !== dueAt) return true;
  return actions
    .slice(bisectRight(actions, sentEventIndex), bisectRight(actions, endEventIndex))
    .map(records.eventAt)
    .some((event) => event?.type === 'deliver' || (event?.type === 'hold' && event.wire === id));
}

export const listReleased = (actions: readonly Action[]): readonly TracedMessage[] =>
  actions.flatMap(({ event, message }) => (event.type === 'release' && message ? message : []));
