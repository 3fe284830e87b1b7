import { useEffect, useRef } from 'react';
import type { PageSession } from '../../page/pageSession';
import type { Preferences } from '../../session/preferences';
import { getMessageFateAt, type TracedMessage } from '../../session/selectors/runTrace';
import { getMessageVisibility } from './messageScene';

/**
 * Returns a function that focuses the next or previous message in sending order. Skips hidden
 * heartbeats, and faded ones that are no longer in flight.
 */
export function useMessageNavigation(
  session: PageSession,
  active: number | null,
  setActive: (id: number) => void,
  diagram: { readonly current: SVGSVGElement | null },
  reveal: (sentAt: number) => void,
): (by: 1 | -1) => void {
  const wanted = useRef<number | null>(null);
  useEffect(() => {
    const element =
      wanted.current &&
      diagram.current?.querySelector<SVGElement>(`[data-message="${wanted.current}"]`);
    if (!element) return;
    wanted.current = null;
    element.focus();
  });
  return (by) => {
    const { trace, eventIndex, preferences } = session.store.getState();
    const stop = diagram.current?.querySelector<SVGElement>('[data-message][tabindex="0"]');
    const from = active ?? (stop ? Number(stop.dataset.message) - by : 0);
    let message = trace.messages[from + by - 1];
    while (message && isSkipped(message, eventIndex, preferences))
      message = trace.messages[message.id + by - 1];
    if (!message || message.sentEventIndex > eventIndex) return;
    wanted.current = message.id;
    setActive(message.id);
    reveal(message.sentAt);
  };
}

function isSkipped(
  message: TracedMessage,
  eventIndex: number,
  { heartbeats }: Pick<Preferences, 'heartbeats'>,
): boolean {
  const visibility = getMessageVisibility(message, heartbeats);
  return (
    visibility === 'none' ||
    (visibility === 'faint' && getMessageFateAt(message, eventIndex) !== 'underWay')
  );
}
