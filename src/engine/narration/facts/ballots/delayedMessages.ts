import { bisectRight } from 'd3-array';
import type { Action } from '../../../history/externalEvents';
import type { TracedMessage } from '../../../history/runTrace';
import type { RunSource } from '../recentEvents';
import { findReply } from './contest';

/** Whether a message that has arrived was overdue, was held, or was in flight while the user chose the order of deliveries. */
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

/** The most held or released messages that are drawn. More would hide the round that they cross. */
const MAX_DELAYED = 4;

/** The ids of the latest messages that are held, and of those that these actions have released, with their replies. */
export function listDelayedMessages(
  source: RunSource,
  actions: readonly Action[],
): Record<'held' | 'released', readonly number[]> {
  const released = listReleased(actions).slice(-MAX_DELAYED);
  const replies = released.flatMap((message) => findReply(source, message) ?? []);
  return {
    held: source.snapshot.world.held.slice(-MAX_DELAYED).map(({ id }) => id),
    released: [...released, ...replies].map(({ id }) => id),
  };
}

export const listReleased = (actions: readonly Action[]): readonly TracedMessage[] =>
  actions.flatMap(({ event, message }) => (event.type === 'release' && message ? message : []));
