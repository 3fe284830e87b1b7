import { type ReactElement, useState } from 'react';
import { useDownload } from '../../page/hooks/useDownload';
import type { StripSubject } from '../../session/views/subject';
import { type Address, formatAddress } from '../../sim/address';
import { memoByValue } from '../../ui/memoByValue';
import { StripRoles, StripSlot } from './StripRoles';
import { useStripRoles } from './useStripRoles';

const loadStatechartDialog = () => import('./StatechartDialog');

interface MachineStripProps {
  readonly subject: StripSubject;
  /** What the acceptor has promised and accepted. A lesson leaves it out, since it may ask for it. */
  readonly acceptorNote?: string | null;
}

/** An open statechart stays with its server while the strip goes on to another. */
interface OpenChart {
  readonly server: Address;
  readonly role: string;
}

/** One server's state machines side by side, each with the transition just taken and its reason. */
export const MachineStrip = memoByValue(function MachineStrip({
  subject,
  acceptorNote,
}: MachineStripProps): ReactElement {
  const { server, seq } = subject;
  const roles = useStripRoles(subject);
  const [openChart, setOpenChart] = useState<OpenChart | null>(null);
  const closeChart = (): void => setOpenChart(null);
  const code = useDownload(openChart && loadStatechartDialog, closeChart);
  return (
    <section className="machine-strip" aria-label="State machines">
      <StripRoles
        roles={roles}
        acceptorNote={acceptorNote}
        onOpen={(role) => setOpenChart({ server, role })}
      >
        <span>
          <b>{formatAddress(server)}</b>
          <span className="machine-strip-title">’s state machines</span>
        </span>{' '}
        <StripSlot seq={seq} />
      </StripRoles>
      {openChart && code && (
        <code.StatechartDialog
          subject={{ ...subject, server: openChart.server }}
          role={openChart.role}
          onClose={closeChart}
        />
      )}
    </section>
  );
});
