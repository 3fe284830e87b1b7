import { formatThousands } from '../../paxos/ruleText';
import type { RunCounters } from '../../session/selectors/counters';
import type { PopupTriggerProps } from '../../ui/lazyPopup';
import { Counter } from './Counter';

export interface MessageCountsProps {
  readonly counters: RunCounters;
}

/** The total message count, as a button that opens the breakdown by kind. */
export function MessageCountsButton({
  counters: { messages },
  ...props
}: MessageCountsProps & PopupTriggerProps) {
  return (
    <button
      type="button"
      className="figure-button"
      title="Messages that servers sent each other to agree, lost ones too: show them kind by kind"
      aria-haspopup="dialog"
      {...props}
    >
      <Counter
        before="messages"
        number={formatThousands(messages)}
        size="medium"
        description={`messages between servers: ${messages}`}
      />
    </button>
  );
}
