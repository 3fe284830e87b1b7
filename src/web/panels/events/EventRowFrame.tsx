import type { ReactNode, Ref } from 'react';

/** A row's position in the list and its highlight state. */
export interface EventRowBaseProps {
  readonly id: string;
  /** The row's zero-based index among the list's `total` rows. */
  readonly rowIndex: number;
  readonly total: number;
  readonly top: number;
  /** The index of the row's first event. */
  readonly eventIndex: number;
  readonly current: boolean;
  readonly highlighted: boolean;
  /** Whether the row contains a search match. */
  readonly match: boolean;
}

interface EventRowFrameProps extends EventRowBaseProps {
  readonly selected: boolean;
  /** Whether the row shows a repetitive event, such as a heartbeat. */
  readonly routine: boolean;
  readonly rowRef?: Ref<HTMLDivElement>;
  readonly children: ReactNode;
}

/** The wrapper element shared by all rows of the event list. */
export function EventRowFrame(props: EventRowFrameProps) {
  const {
    id,
    rowIndex,
    total,
    top,
    eventIndex,
    current,
    highlighted,
    match,
    selected,
    routine,
    rowRef,
    children,
  } = props;
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the list keeps focus and uses aria-activedescendant
    <div
      ref={rowRef}
      id={id}
      role="option"
      className="event"
      aria-selected={selected}
      aria-setsize={total}
      aria-posinset={rowIndex + 1}
      aria-current={current ? 'step' : undefined}
      data-depth={eventIndex}
      data-lit={highlighted || undefined}
      data-match={match || undefined}
      data-routine={routine || undefined}
      style={{ transform: `translateY(${top}px)` }}
    >
      {children}
    </div>
  );
}
