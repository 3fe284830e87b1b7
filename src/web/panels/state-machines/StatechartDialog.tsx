import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import type { StripSubject } from '#engine/session/views/subject';
import { formatAddress } from '#simulator/address';
import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { Dialog } from '../../design-system/Dialog.tsx';
import { useMediaQuery } from '../../design-system/useMediaQuery.ts';
import { useProtocolTerms, useProtocolTraits } from '../../hooks/useVocabulary.ts';
import { RoleChart } from '../inspector/roles/RoleChart.tsx';
import { useRoleVariables } from '../inspector/roles/useRoleVariables.ts';
import { useStripRoles } from './useStripRoles.ts';
import './statechartDialog.css';

interface StatechartDialogProps {
  readonly subject: StripSubject;
  readonly role: string;
  readonly isSingle: boolean;
  onClose(): void;
}

/** A dialog with the full statechart of one role, opened from the row of state machines. */
export function StatechartDialog({
  subject,
  role,
  isSingle,
  onClose,
}: StatechartDialogProps): ReactNode {
  const view = useStripRoles(subject).find(({ machine }) => machine.chart.role === role);
  const { position } = useProtocolTerms();
  const { hasLeader } = useProtocolTraits();
  const variables = useRoleVariables(subject, subject.lastEvent)(role);
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow);
  if (!view) return null;
  const name = `${formatAddress(subject.server)}’s ${role}`;
  const title = hasLeader ? name : `${name} in ${position} ${subject.seq}`;
  // The portal keeps the styles of the strip and the slide away from the dialog.
  return createPortal(
    <Dialog title={title} className="pseudocode-dialog statechart-dialog" onClose={onClose}>
      <RoleChart
        view={view}
        direction={isNarrow ? 'down' : 'across'}
        variables={variables}
        subject={subject}
        isSingle={isSingle}
      />
    </Dialog>,
    document.body,
  );
}
