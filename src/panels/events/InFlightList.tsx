import { useRef } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { isHeartbeat } from '../../session/snapshot/messageTitles';
import { InFlightRow } from './InFlightRow';
import { listMessagesInFlight } from './messagesInFlight';

/**
 * Lists the messages in flight with their actions. This is how keyboard and screen reader users act
 * on messages.
 */
export function InFlightList() {
  const world = useSession((state) => state.snapshot.world);
  const list = useRef<HTMLUListElement>(null);
  const hides = useSession(({ preferences }) => preferences.heartbeats === 'hidden');
  const all = listMessagesInFlight(world);
  const envelopes = hides ? all.filter(({ message }) => !isHeartbeat(message)) : all;
  const hidden = all.length - envelopes.length;

  /** After an action removes a row, moves focus to the same button of the next message. */
  function keepFocus(id: number, button: string) {
    const at = envelopes.findIndex((envelope) => envelope.id === id);
    const next = envelopes[at + 1] ?? envelopes[at - 1];
    // The row may remain (after hold or duplicate); focus then stays on it.
    requestAnimationFrame(() => {
      const findButton = (envelope: number | undefined) =>
        list.current?.querySelector<HTMLElement>(
          `[data-wire="${envelope}"] [data-slot="${button}"]`,
        );
      (findButton(id) ?? findButton(next?.id) ?? list.current)?.focus();
    });
  }

  return (
    <ul ref={list} className="in-flight-list" tabIndex={-1} aria-label="Messages in flight">
      {envelopes.map((envelope) => (
        <InFlightRow
          key={envelope.id}
          envelope={envelope}
          now={world.now}
          onAction={(slot) => keepFocus(envelope.id, slot)}
        />
      ))}
      {envelopes.length === 0 && hidden === 0 && (
        <li className="events-empty">No message is in flight.</li>
      )}
      {hidden > 0 && (
        <li className="events-empty">
          {hidden} {hidden === 1 ? 'heartbeat' : 'heartbeats'} hidden
        </li>
      )}
    </ul>
  );
}
