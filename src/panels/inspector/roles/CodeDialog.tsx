import { type ReactElement, useState } from 'react';
import { createPortal } from 'react-dom';
import { useCommand } from '../../../page/hooks/useCommand';
import { useSession } from '../../../page/hooks/useSession';
import { useNarrationLookup, useProtocolTerms } from '../../../page/hooks/useVocabulary';
import type { ServerSlot } from '../../../session/views/inspector';
import { formatAddress } from '../../../sim/address';
import { Dialog } from '../../../ui/Dialog';
import { RoleCode } from './RoleCode';

interface CodeDialogProps {
  readonly subject: ServerSlot;
  /** The tab that is open at first; null to follow the role that acts. */
  readonly role: string | null;
  onClose(): void;
}

/** The charts and pseudo-code of a server in the sandbox, with buttons to step through the run. */
export function CodeDialog({ subject, role, onClose }: CodeDialogProps): ReactElement {
  const eventIndex = useSession((state) => state.eventIndex);
  const headline = useNarrationLookup()(eventIndex)?.headline ?? 'Nothing has happened yet.';
  const { position } = useProtocolTerms();
  const [picked, setPicked] = useState(role);
  // Outside the panel, whose styles are for dense controls.
  return createPortal(
    <Dialog title="Pseudo-code and statechart" className="pseudocode-dialog" onClose={onClose}>
      <div className="pseudocode-dialog-bar">
        <StepButton id="step-back" />
        <StepButton id="step" />
        <p role="status">
          <b>{`${formatAddress(subject.server)}, ${position} ${subject.seq}.`}</b> {headline}
        </p>
      </div>
      <RoleCode subject={subject} eventIndex={eventIndex} picked={picked} onPick={setPicked} />
    </Dialog>,
    document.body,
  );
}

function StepButton({ id }: { readonly id: 'step' | 'step-back' }): ReactElement {
  const { label, isPossible, perform } = useCommand(id);
  return (
    <button
      type="button"
      className="button"
      aria-disabled={!isPossible}
      onClick={isPossible ? perform : undefined}
    >
      {label}
    </button>
  );
}
