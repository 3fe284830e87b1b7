import type { BranchView } from '#engine/history/branchManager';
import { useSession } from '../../hooks/useSession.ts';
import { BranchRow } from './BranchRow.tsx';

interface BranchListProps {
  /** The branch whose children are listed; null lists the root branch. */
  readonly parent?: number | null;
}

/** A nested list of branches, each followed by the branches that fork from it. */
export function BranchList({ parent = null }: BranchListProps) {
  const branches = useSession((state) => state.branches);
  const children = childrenOf(branches, parent);
  if (children.length === 0) return null;
  return (
    <ul className="branches-list">
      {children.map((branch) => (
        <li key={branch.id}>
          <BranchRow branch={branch} parent={branches.find(({ id }) => id === branch.parent)} />
          <BranchList parent={branch.id} />
        </li>
      ))}
    </ul>
  );
}

/**
 * Returns the branches that fork directly from `parent`, sorted by the event at which they fork.
 */
function childrenOf(branches: readonly BranchView[], parent: number | null): BranchView[] {
  return branches
    .filter((branch) => branch.parent === parent)
    .sort((a, b) => a.forkEventIndex - b.forkEventIndex || a.id - b.id);
}
