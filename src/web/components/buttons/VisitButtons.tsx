import type { ReactNode } from 'react';
import { canVisitSlot } from '#engine/session/state/visit';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';

/** Ends a visit to an earlier moment. */
export function BackToLatestButton(): ReactNode {
  const { goBack } = useSessionPart('visits');
  const isVisiting = useSession(({ visitOrigin }) => visitOrigin !== null);
  if (!isVisiting) return null;
  return (
    <button type="button" className="button button-small" onClick={goBack}>
      Back to the latest
    </button>
  );
}

/** With Details, a click on a slot only selects it, and this goes to its round. */
export function GoThereButton(): ReactNode {
  const { goToSlot } = useSessionPart('visits');
  const slot = useSession((state) => {
    const { selection } = state;
    const isSlot = selection?.kind === 'instance' || selection?.kind === 'cell';
    return isSlot && canVisitSlot(state, selection.seq) ? selection.seq : null;
  });
  if (slot === null) return null;
  return (
    <button type="button" className="button button-small" onClick={() => goToSlot(slot)}>
      Go there
    </button>
  );
}
