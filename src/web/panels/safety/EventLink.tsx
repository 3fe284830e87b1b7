import type { ReactNode } from 'react';
import { formatMs } from '../../design-system/formatMs.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';

interface EventLinkProps {
  /** The index of the event to link to, on the run's current branch. */
  readonly at: number;
  /** The text before the event, such as "last at" or "broken at". */
  readonly children: ReactNode;
}

/**
 * A link to an event, such as "last at event 41". Hovering over it highlights the event, and
 * clicking it goes to the event.
 */
export function EventLink({ at, children }: EventLinkProps) {
  const { seek } = useSessionPart('playback');
  const hover = useSessionPart('hover');
  const { eventAt } = useSessionPart('record');
  // Read through the store, because the same index is a different event on another branch.
  const time = useSession(() => eventAt(at)?.at ?? 0);
  const event = { kind: 'event', depth: at } as const;
  return (
    <button
      type="button"
      className="link safety-event"
      title={`t = ${formatMs(time)}`}
      onClick={() => seek(at)}
      onPointerEnter={() => hover(event)}
      onPointerLeave={() => hover(null)}
      onFocus={() => hover(event)}
      onBlur={() => hover(null)}
    >
      {children} event {at}
    </button>
  );
}
