import type { ReactNode } from 'react';
import { canVisitSlot } from '#engine/session/state/visit';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';

/**
 * The *Back to the latest* button. It appears after the user has jumped to an earlier moment in the
 * run, and returns to where they were before the jump.
 */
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

/**
 * The *Go there* button, which jumps to the part of the run in which the servers worked on the
 * selected slot. It is needed while the *Details* panel is open, because clicking a slot then only
 * selects it.
 */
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
