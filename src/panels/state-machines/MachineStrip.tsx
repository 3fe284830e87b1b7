import { type CSSProperties, type ReactElement, useState } from 'react';
import { useDownload } from '../../page/hooks/useDownload';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms, useProtocolTraits } from '../../page/hooks/useVocabulary';
import type { StripSubject } from '../../session/queries/stripSubject';
import { type Address, formatAddress } from '../../sim/address';
import { memoByValue } from '../../ui/memoByValue';
import { StateRow } from '../inspector/roles/StateRow';
import { formatRole } from '../inspector/roles/statechartLabels';
import { estimateRowWidth, trimToUsualPath } from './stripRow';
import { useStripRoles } from './useStripRoles';
import './machineStrip.css';

const loadStatechartDialog = () => import('./StatechartDialog');

/** More roles than this leave no room for a reason beside each name. */
const MAX_ROOMY_ROLES = 3;

/** An open statechart stays with its server while the strip goes on to another. */
interface OpenChart {
  readonly server: Address;
  readonly role: string;
}

/** One server's state machines side by side, each with the transition just taken and its reason. */
export const MachineStrip = memoByValue(function MachineStrip({
  subject,
}: {
  readonly subject: StripSubject;
}): ReactElement {
  const { server, seq } = subject;
  const roles = useStripRoles(subject);
  const { position } = useProtocolTerms();
  const { hasLeader } = useProtocolTraits();
  const hasSeveralSlots = useSession(({ snapshot }) => snapshot.facts.instances.size > 1);
  const namesSlot = !hasLeader && hasSeveralSlots;
  const [openChart, setOpenChart] = useState<OpenChart | null>(null);
  const closeChart = (): void => setOpenChart(null);
  const code = useDownload(openChart && loadStatechartDialog, closeChart);
  return (
    <section className="machine-strip" aria-label="State machines">
      <div className="machine-strip-roles" data-crowded={roles.length > MAX_ROOMY_ROLES}>
        <p className="machine-strip-server">
          <span>
            <b>{formatAddress(server)}</b>
            <span className="machine-strip-title">’s state machines</span>
          </span>{' '}
          {namesSlot && <span className="machine-strip-slot">{`${position} ${seq}`}</span>}
        </p>
        {roles.map((view) => {
          const { role } = view.machine.chart;
          const size = { '--width': estimateRowWidth(view) } as CSSProperties;
          return (
            <div key={role} className="machine-strip-role" style={size}>
              <StateRow
                view={trimToUsualPath(view)}
                label={formatRole(role)}
                reason={view.reason?.text ?? null}
                onOpen={() => setOpenChart({ server, role })}
              />
            </div>
          );
        })}
      </div>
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
