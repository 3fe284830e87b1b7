import { useActions, useSession } from '../../page/hooks/useSession';
import type { MessageFlight } from './arrowGeometry';
import { findHoldTime, getSentMessageFate } from './traceQueries';

/** A message's flight at the cursor; null if `id` is null or it has not been sent yet. */
export function useMessageFlight(id: number | null): MessageFlight | null {
  const { eventAt } = useActions('record');
  const message = useSession(({ trace }) => (id === null ? undefined : trace.messages[id - 1]));
  const eventIndex = useSession((state) => state.eventIndex);
  if (!message || message.sentEventIndex > eventIndex) return null;
  const fate = getSentMessageFate(message, eventIndex);
  const isInFlight = fate === 'underWay';
  return {
    message,
    fate,
    endedAt: isInFlight ? null : message.endedAt,
    arrivesAt: message.dueAt,
    heldAt: isInFlight ? findHoldTime(message, eventIndex, eventAt) : null,
  };
}
