import { GitBranch } from 'lucide-react';
import { Popover } from 'radix-ui';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { useDownload } from '../../../hooks/useDownload';
import { useSession, useSessionPart } from '../../../hooks/useSession';
import { BranchList } from './BranchList';
import { BranchTree } from './BranchTree';
import '../../../design-system/menu.css';
import './branchesPopover.css';

/**
 * Lists the branches of the history in a popover. Renders nothing until there are
 * two branches.
 */
export function BranchesPopover() {
  const { pause } = useSessionPart('playback');
  const count = useSession(({ branches }) => branches.length);
  const shown = useSession(({ branches }) => branches.find((one) => one.isCurrent)?.name ?? '');
  const [open, setOpen] = useState(false);
  const [compared, setCompared] = useState<number | null>(null);
  if (count < 2) return null;

  function compare(id: number) {
    setOpen(false);
    pause();
    setCompared(id);
  }

  return (
    <>
      <Popover.Root open={open} onOpenChange={setOpen}>
        <Popover.Trigger
          className="button branches-button"
          aria-label={`Branches ${count}, shown: ${shown}`}
          title="Acting on an earlier event creates a new branch and keeps the old one. Show, rename or compare them"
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
            onEscapeKeyDown={(event) => {
              // While a branch is being renamed, Escape only cancels the rename.
              if (event.target instanceof HTMLInputElement) event.preventDefault();
            }}
            onInteractOutside={(event) => {
              if (isInPlaybackBar(event.target)) event.preventDefault();
            }}
          >
            <BranchTree />
            <BranchList onCompare={compare} />
          </Popover.Content>
        </Popover.Portal>
      </Popover.Root>
      {compared !== null &&
        // Outside the playback bar, whose styles it must not inherit.
        createPortal(
          <DownloadedComparison other={compared} onClose={() => setCompared(null)} />,
          document.body,
        )}
    </>
  );
}

/** The list stays open while the user steps through the run. */
const isInPlaybackBar = (target: EventTarget | null) =>
  target instanceof Element && target.closest('.playback, .slide-controls') !== null;

const loadComparison = () => import('./CompareBranchesDialog');

function DownloadedComparison(props: { readonly other: number; onClose(): void }): ReactNode {
  const code = useDownload(loadComparison, props.onClose);
  return code && <code.CompareBranchesDialog {...props} />;
}
