import { Columns2, Pencil, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { BranchView } from '#engine/history/branchManager';
import type { Session } from '#engine/session/session';
import { formatThousands } from '#protocols/shared/ruleText';
import { formatMs } from '../../../design-system/formatMs';
import { usePageSession } from '../../../hooks/useSession';
import { RenameField } from './RenameField';

interface BranchRowProps {
  readonly branch: BranchView;
  readonly parent: BranchView | undefined;
  onCompare(id: number): void;
}

export function BranchRow({ branch, parent, onCompare }: BranchRowProps) {
  const session = usePageSession();
  const [renaming, setRenaming] = useState(false);
  const renameButton = useRef<HTMLButtonElement>(null);
  const wasRenaming = useRef(false);
  const { id, name, isCurrent } = branch;
  useEffect(() => {
    if (wasRenaming.current && !renaming) renameButton.current?.focus();
    wasRenaming.current = renaming;
  }, [renaming]);

  return (
    <div className="branches-row" data-shown={isCurrent || undefined}>
      <div className="branches-head">
        {renaming ? (
          <RenameField
            name={name}
            onRename={(next) => session.branches.rename(id, next)}
            onEnd={() => setRenaming(false)}
          />
        ) : (
          <span className="branches-name" title={name}>
            {name}
          </span>
        )}
        {isCurrent ? (
          <span className="branches-this">shown</span>
        ) : (
          <button
            type="button"
            className="button"
            aria-label={`Show ${name}`}
            onClick={() => session.branches.show(id)}
          >
            Show
          </button>
        )}
        <button
          ref={renameButton}
          type="button"
          className="button button-plain"
          aria-label={`Rename ${name}`}
          title="Rename"
          onClick={() => setRenaming(true)}
        >
          <Pencil size={14} aria-hidden="true" />
        </button>
        <button
          type="button"
          className="button button-plain"
          aria-label={`Compare ${name} with the shown branch`}
          title={isCurrent ? 'This is the shown branch' : 'Compare with the shown branch'}
          disabled={isCurrent}
          onClick={() => onCompare(id)}
        >
          <Columns2 size={14} aria-hidden="true" />
        </button>
        <button
          type="button"
          className="button button-plain"
          aria-label={`Delete ${name}`}
          title={getDeleteDisabledReason(branch) ?? 'Delete'}
          disabled={getDeleteDisabledReason(branch) !== null}
          onClick={(event) => {
            event.currentTarget.closest<HTMLElement>('.branches')?.focus();
            session.branches.remove(id);
            session.notices.showToast(
              `Deleted the branch “${name}”. Repeat the same actions to recreate it.`,
            );
          }}
        >
          <Trash2 size={14} aria-hidden="true" />
        </button>
      </div>
      <p className="branches-origin">{describeOrigin(branch, parent, session)}</p>
      {branch.by && <p className="branches-action">{branch.by}</p>}
    </div>
  );
}

function getDeleteDisabledReason({ parent, isCurrent }: BranchView): string | null {
  if (parent === null) return 'The first branch cannot be deleted';
  return isCurrent ? 'Switch to another branch before deleting this one' : null;
}

/** For example, "left main at 640 ms, event 36 · 212 events". */
function describeOrigin(
  { id, forkEventIndex, length }: BranchView,
  parent: BranchView | undefined,
  session: Session,
): string {
  const lengthText = `${formatThousands(length)} ${length === 1 ? 'event' : 'events'}`;
  if (!parent) return `the original run · ${lengthText}`;
  const at = session.branches.read(id)?.eventAt(forkEventIndex)?.at ?? 0;
  return `forked from ${parent.name} at ${formatMs(at)}, event ${formatThousands(forkEventIndex)} · ${lengthText}`;
}
