import { ChevronsUp } from 'lucide-react';
import type { ReactElement } from 'react';
import { MachinesTitle } from './MachinesTitle';
import { StripRoles } from './StripRoles';
import { keepActingRoles } from './stripRow';
import { useAcceptorNote } from './useAcceptorNote';
import { type ServerRole, useCodeDialog } from './useCodeDialog';
import { useSandboxSubject } from './useSandboxSubject';
import { useStripRoles } from './useStripRoles';
import './sandboxMachineStrip.css';

/** The place for one role's chart beside the timeline. */
interface SideChartPlace {
  readonly shown: ServerRole | null;
  show(chart: ServerRole | null): void;
}

interface SandboxMachineStripProps {
  /** Each role shows only its current state, on one line. */
  readonly isBrief: boolean;
  /** Null if the window has no room for it. A role then opens in a dialog. */
  readonly side: SideChartPlace | null;
  /** Replaces the strip with all statecharts; null if the window has no room for them. */
  readonly onUnfold: (() => void) | null;
}

/** The states of a server's machines, in one row. A click on a role opens its chart. */
export function SandboxMachineStrip({
  isBrief,
  side,
  onUnfold,
}: SandboxMachineStripProps): ReactElement {
  const subject = useSandboxSubject();
  const { server, seq } = subject;
  const roles = keepActingRoles(useStripRoles(subject));
  const acceptorNote = useAcceptorNote(subject);
  const [dialog, openDialog] = useCodeDialog(seq);
  const sideRole = side?.shown?.server === server ? side.shown.role : null;

  function openRole(role: string): void {
    if (side) side.show(role === sideRole ? null : { server, role });
    else openDialog({ server, role });
  }

  return (
    <section className="machine-strip" aria-label="State machines" data-brief={isBrief}>
      <StripRoles
        roles={roles}
        acceptorNote={acceptorNote}
        openRole={side ? sideRole : undefined}
        tool={
          onUnfold && (
            <button type="button" className="button button-plain machines-fold" onClick={onUnfold}>
              Statecharts <ChevronsUp size={16} aria-hidden="true" />
            </button>
          )
        }
        onOpen={openRole}
      >
        <MachinesTitle server={server} seq={seq} />
      </StripRoles>
      {dialog}
    </section>
  );
}
