import { useRef } from 'react';
import type { EventNarration } from '#engine/narration/sentences/narrator';
import type { ClusterEvent } from '#protocols/api/world';
import { RunText } from '../../components/RunCaption.tsx';
import { useSession } from '../../hooks/useSession.ts';
import { EventIcon } from './EventIcon.tsx';
import { type EventRowBaseProps, EventRowFrame } from './EventRowFrame.tsx';
import { type EventIconSpec, getEventIconSpec } from './eventIconSpec.ts';
import { formatMsWithoutUnit } from './formatMsWithoutUnit.ts';
import { useExpandedRowHeight } from './useVirtualList.ts';

interface EventRowProps extends EventRowBaseProps {
  readonly selected: boolean;
  readonly routine: boolean;
  readonly event: ClusterEvent;
  readonly narration: EventNarration | undefined;
  onExtraHeight(height: number): void;
}

/** One event on one line. When selected, it expands to show all its effects. */
export function EventRow({ event, narration, onExtraHeight, ...frame }: EventRowProps) {
  const { selected } = frame;
  const trace = useSession((state) => state.trace);
  const rowRef = useRef<HTMLDivElement>(null);
  useExpandedRowHeight(rowRef, selected, onExtraHeight);
  const sign: EventIconSpec = getEventIconSpec(event, trace);
  const headline = narration?.headline ?? '';
  return (
    <EventRowFrame rowRef={rowRef} {...frame}>
      <div className="event-line" title={headline}>
        <span className="event-time">{formatMsWithoutUnit(event.at)}</span>
        <EventIcon sign={sign} />
        <span className="event-headline">
          <RunText text={headline} />
        </span>
        {narration?.chosen && (
          <span className="event-star" title={narration.chosen}>
            ★
          </span>
        )}
      </div>
      {selected && <EventDetails narration={narration} />}
    </EventRowFrame>
  );
}

/** Renders the effects of an event that its headline does not mention. */
function EventDetails({ narration }: { narration: EventNarration | undefined }) {
  const others = narration?.details.filter(({ isHeadline }) => !isHeadline) ?? [];
  return others.map(({ rule, text }, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a rule can fire twice, and the order is meaningful
    <p key={`${rule} ${i}`} className="event-detail">
      {text}
    </p>
  ));
}
