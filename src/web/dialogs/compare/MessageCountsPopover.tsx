import { Popover } from 'radix-ui';
import { useState } from 'react';
import type { RunCounters } from '#engine/narration/facts/counters';
import { formatThousands } from '#protocols/shared/ruleText';
import { useDownload, usePrefetch } from '../../hooks/useDownload';
import { Counter } from './Counter';
import '../../design-system/menu.css';
import './messageCountsPopover.css';

const loadCounts = () => import('./MessageCounts');

/** Message counts by kind. Stays open and updates while the user steps. */
export function MessageCountsPopover({ counters }: { readonly counters: RunCounters }) {
  const [isOpen, setOpen] = useState(false);
  const code = useDownload(isOpen ? loadCounts : null, () => setOpen(false));
  usePrefetch(loadCounts);
  return (
    <Popover.Root open={code !== undefined} onOpenChange={setOpen}>
      <Popover.Trigger
        className="counter-button"
        title="Consensus messages between servers, including lost ones. Click for a breakdown by kind"
      >
        <Counter
          label="messages"
          number={formatThousands(counters.messages)}
          description={`messages between servers: ${counters.messages}`}
        />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="menu message-counts"
          aria-label="Messages by kind"
          side="top"
          align="start"
          sideOffset={32}
          collisionPadding={8}
          onInteractOutside={(event) => {
            if (isInPlaybackBar(event.target)) event.preventDefault();
          }}
        >
          {code && <code.MessageCounts counters={counters} />}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

function isInPlaybackBar(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('.playback, .slide-controls') !== null;
}
