import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatAddress } from '../../sim/address';
import { POPUP } from '../../ui/popups';
import { useWindowKeys } from '../../ui/useWindowKeys';
import { useRoleVariables } from '../inspector/roles/useRoleVariables';
import { LiveChart } from './LiveChart';
import { useChartRoles } from './useChartRoles';
import { type ServerRole, useCodeDialog } from './useCodeDialog';
import { useSandboxSubject } from './useSandboxSubject';

interface SideChartProps extends ServerRole {
  onClose(): void;
}

/** One role's statechart over the log, so that the timeline and the dock keep working. */
export function SideChart({ server, role, onClose }: SideChartProps): ReactNode {
  const subject = { ...useSandboxSubject(), server };
  const view = useChartRoles(subject).find(({ machine }) => machine.chart.role === role);
  const variables = useRoleVariables(subject, subject.lastEvent)(role);
  const [dialog, openDialog] = useCodeDialog(subject.seq);

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || document.querySelector(POPUP)) return;
    event.stopPropagation();
    onClose();
  }
  useWindowKeys(closeOnEscape, { capture: true, ignoreIn: 'dialog' });

  if (!view) return null;
  const name = `${formatAddress(server)}’s ${role}`;
  return (
    <section className="side-chart" aria-label={name}>
      <LiveChart view={view} variables={variables}>
        <b>{name}</b>
        <button
          type="button"
          className="button button-link"
          onClick={() => openDialog({ server, role })}
        >
          Pseudo-code
        </button>
        <button
          type="button"
          className="button button-plain"
          aria-label="Close the statechart"
          onClick={onClose}
        >
          <X size={16} aria-hidden="true" />
        </button>
      </LiveChart>
      {dialog}
    </section>
  );
}
