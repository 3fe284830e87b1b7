import { Dialog } from '../../design-system/Dialog.tsx';
import { useSession } from '../../hooks/useSession.ts';
import { NothingToCompare } from './NothingToCompare.tsx';
import { ProtocolComparison } from './ProtocolComparison.tsx';
import './protocolComparison.css';

/**
 * The dialog that compares the cost of the current run, up to the cursor, with that of the same
 * requests and faults under other protocols.
 */
export function CompareProtocolsDialog({ onClose }: { onClose(): void }) {
  const hasCalls = useSession(({ snapshot }) => snapshot.facts.calls.length > 0);
  return (
    <Dialog title="The same run with other protocols" onClose={onClose}>
      {hasCalls ? <ProtocolComparison onClose={onClose} /> : <NothingToCompare />}
    </Dialog>
  );
}
