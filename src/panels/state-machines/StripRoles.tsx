import type { CSSProperties, ReactElement, ReactNode } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms, useProtocolTraits } from '../../page/hooks/useVocabulary';
import type { StripRole } from '../../session/views/stripRoles';
import { StateRow } from '../inspector/roles/StateRow';
import { formatRole } from '../inspector/roles/statechartLabels';
import { estimateRowWidth, MAX_ROOMY_ROLES, trimToUsualPath } from './stripRow';
import './machineStrip.css';

interface StripRolesProps {
  readonly roles: readonly StripRole[];
  /** What the acceptor has promised and accepted. */
  readonly acceptorNote?: string | null | undefined;
  /** Says whose roles they are. */
  readonly children: ReactNode;
  /** The role whose chart is open beside the run; undefined where charts open as a dialog. */
  readonly openRole?: string | null | undefined;
  /** A button at the strip's end. */
  readonly tool?: ReactNode;
  onOpen(role: string): void;
}

/** The contents of a strip: each role's states, with the transition just taken and its reason. */
export function StripRoles(props: StripRolesProps): ReactElement {
  const { roles, acceptorNote, children, openRole, tool, onOpen } = props;
  return (
    <div className="machine-strip-roles" data-crowded={roles.length > MAX_ROOMY_ROLES}>
      <p className="machine-strip-server">{children}</p>
      {roles.map((view) => {
        const { role } = view.machine.chart;
        const size = { '--width': estimateRowWidth(view) } as CSSProperties;
        const hasVariables = role === 'acceptor' && acceptorNote !== undefined;
        const note = (hasVariables && view.state !== null && acceptorNote) || view.note;
        return (
          <div
            key={role}
            className="machine-strip-role"
            data-has-variables={hasVariables || undefined}
            style={size}
          >
            <StateRow
              view={{ ...trimToUsualPath(view), note }}
              label={formatRole(role)}
              reason={view.reason?.text ?? null}
              isOpen={openRole === undefined ? undefined : openRole === role}
              onOpen={() => onOpen(role)}
            />
          </div>
        );
      })}
      {tool}
    </div>
  );
}

/** Names the slot, where each has machines of its own and there are several. */
export function StripSlot({ seq }: { readonly seq: number }): ReactNode {
  const { position } = useProtocolTerms();
  const { hasLeader } = useProtocolTraits();
  const hasSeveralSlots = useSession(({ snapshot }) => snapshot.facts.instances.size > 1);
  const namesSlot = !hasLeader && hasSeveralSlots;
  return namesSlot && <span className="machine-strip-slot">{`${position} ${seq}`}</span>;
}
