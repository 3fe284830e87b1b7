import { ChevronsUp } from 'lucide-react';
import type { ReactElement } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { useSubject } from '../../page/hooks/useSubject';
import { noteIdleProposer } from '../../session/views/stripRoles';
import { MachinesTitle } from './MachinesTitle';
import { StripRoles } from './StripRoles';
import { keepActingRoles } from './stripRow';
import { useAcceptorNote } from './useAcceptorNote';
import type { ServerRoleChoice } from './useShowRole';
import { useStripRoles } from './useStripRoles';
import './sandboxMachineStrip.css';

interface SandboxMachineStripProps {
  /** Each role shows only its current state, on one line. */
  readonly isBrief: boolean;
  /** The role whose chart is open beside the picture. */
  readonly openRole: ServerRoleChoice | null;
  onOpen(choice: ServerRoleChoice): void;
  /** Replaces the strip with all statecharts; null if the window has no room for them. */
  readonly onUnfold: (() => void) | null;
}

/** The states of a server's machines, in one row. A click on a role opens its chart. */
export function SandboxMachineStrip({
  isBrief,
  openRole,
  onOpen,
  onUnfold,
}: SandboxMachineStripProps): ReactElement {
  const subject = useSubject();
  const { server, seq } = subject;
  const snapshot = useSession((state) => state.snapshot);
  const roles = keepActingRoles(useStripRoles(subject)).map((role) =>
    noteIdleProposer(role, snapshot, subject),
  );
  const acceptorNote = useAcceptorNote(subject);

  return (
    <section className="machine-strip" aria-label="State machines" data-brief={isBrief}>
      <StripRoles
        roles={roles}
        acceptorNote={acceptorNote}
        openRole={openRole?.server === server ? openRole.role : null}
        tool={
          onUnfold && (
            <button type="button" className="button button-plain machines-fold" onClick={onUnfold}>
              Statecharts <ChevronsUp size={16} aria-hidden="true" />
            </button>
          )
        }
        onOpen={(role) => onOpen({ server, role })}
      >
        <MachinesTitle server={server} seq={seq} />
      </StripRoles>
    </section>
  );
}
