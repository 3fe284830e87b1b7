import { bisectRight } from 'd3-array';
import type { TracedMessage } from '../history/runTrace';
import type { RunSource } from './recentEvents';

/** Whether the message has been held at any time up to the cursor. */
export function wasHeld(
  { trace: { actions }, records, eventIndex }: RunSource,
  { id, sentEventIndex }: TracedMessage,
): boolean {
  return actions
    .slice(bisectRight(actions, sentEventIndex), bisectRight(actions, eventIndex))
    .map(records.eventAt)
    .some((event) => event?.type === 'hold' && event.wire === id);
}
