import { GitBranch } from 'lucide-react';
import { useSession } from '../../page/hooks/useSession';
import type { PopupTriggerProps } from '../../ui/lazyPopup';
import './branchesButton.css';

/**
 * Opens the branch list and names the current branch. Renders nothing until there are two branches.
 */
export function BranchesButton(props: PopupTriggerProps) {
  const count = useSession(({ branches }) => branches.length);
  const shown = useSession(({ branches }) => branches.find((one) => one.isCurrent)?.name ?? '');
  if (count < 2) return null;
  return (
    <button
      type="button"
      className="button branches-button"
      aria-label={`Branches ${count}, shown: ${shown}`}
      title="What was done in the past made another branch; the old future is kept. Show, name and compare them"
      aria-haspopup="dialog"
      {...props}
    >
      <GitBranch size={14} aria-hidden="true" />
      <span className="branches-word">Branches</span> {count}
      <span className="branches-shown">{shown}</span>
    </button>
  );
}
