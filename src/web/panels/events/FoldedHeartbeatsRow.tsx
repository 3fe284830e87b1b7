import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { EventIcon } from './EventIcon.tsx';
import { type EventRowBaseProps, EventRowFrame } from './EventRowFrame.tsx';
import { formatMsWithoutUnit } from './formatMsWithoutUnit.ts';

interface FoldedHeartbeatsRowProps extends EventRowBaseProps {
  /** The index of the last event that this row collapses. */
  readonly last: number;
}

/** Collapses consecutive heartbeat events that changed nothing. Selecting the row expands them. */
export function FoldedHeartbeatsRow({ last, ...frame }: FoldedHeartbeatsRowProps) {
  const { eventIndex } = frame;
  const { eventAt } = useSessionPart('record');
  const hidden = useSession(({ preferences }) => preferences.heartbeats === 'hidden');
  const count = last - eventIndex + 1;
  const [from, to] = [eventAt(eventIndex)?.at ?? 0, eventAt(last)?.at ?? 0];
  const label = `${count} heartbeat ${count === 1 ? 'event' : 'events'}${hidden ? ' hidden' : ', nothing new'}`;
  return (
    <EventRowFrame selected={false} routine {...frame}>
      <div
        className="event-line"
        title={`Heartbeats, their replies and checks from ${formatMsWithoutUnit(from)} to ${formatMsWithoutUnit(to)} ms. Click to expand.`}
      >
        <span className="event-time">{formatMsWithoutUnit(from)}</span>
        <EventIcon sign={{ sign: 'heartbeat', action: 'deliver' }} />
        <span className="event-headline">{label}</span>
      </div>
    </EventRowFrame>
  );
}
