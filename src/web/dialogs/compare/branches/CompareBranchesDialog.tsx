import { Dialog } from '../../../design-system/Dialog';
import { useSession } from '../../../hooks/useSession';
import { BranchComparison } from './BranchComparison';
import './branchComparison.css';

/** Compares the current branch with another one, starting at their fork. */
export function CompareBranchesDialog({ other, onClose }: { other: number; onClose(): void }) {
  const shown = useSession(({ branches }) => branches.find((one) => one.isCurrent));
  const compared = useSession(({ branches }) => branches.find(({ id }) => id === other));
  if (!shown || !compared || shown === compared) return null;
  return (
    <Dialog title="Compare branches" onClose={onClose}>
      <BranchComparison shown={shown} other={compared} />
    </Dialog>
  );
}
