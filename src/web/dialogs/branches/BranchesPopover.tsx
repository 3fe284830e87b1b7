import { GitBranch } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useState } from 'react';
import { useSession } from '../../hooks/useSession.ts';
import { BranchList } from './BranchList.tsx';
import '../../design-system/menu.css';
import './branchesPopover.css';

/**
 * Lists the branches of the history in a popover. Renders nothing until there are
 * two branches.
 */
export function BranchesPopover() {
  const count = useSession(({ branches }) => branches.length);
  const shown = useSession(({ branches }) => branches.find((one) => one.isCurrent)?.name ?? '');
  const [open, setOpen] = useState(false);
  if (count < 2) return null;

  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger
        className="button branches-button"
        aria-label={`Branches ${count}, shown: ${shown}`}
        title="Acting on an earlier event creates a new branch and keeps the old one. Show or delete them"
      >
        <GitBranch size={14} aria-hidden="true" />
        Branches {count}
        <span className="branches-shown">· {shown}</span>
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          className="menu branches"
          aria-label="Branches"
          side="top"
          align="end"
          sideOffset={32}
          collisionPadding={8}
          onInteractOutside={(event) => {
            if (isInPlaybackBar(event.target)) event.preventDefault();
          }}
        >
          <BranchList />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/**
 * Whether a click's target is in the playback controls. Such a click does not close the list of
 * branches, so that the user can step through the run with the list open.
 */
const isInPlaybackBar = (target: EventTarget | null) =>
  target instanceof Element && target.closest('.playback, .slide-controls') !== null;
