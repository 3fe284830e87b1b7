import type { ReactNode } from 'react';
import { FOLLOWING, isLookingBack } from '#engine/session/state/lookBack';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/**
 * The *Back to the result* button in a puzzle. It returns to the result after the user has jumped
 * to an earlier moment, panned the timeline or switched views. The sandbox has a separate button to
 * undo each of these, but a puzzle shows only this one.
 */
export function BackToResultButton(): ReactNode {
  const { showResult } = useSessionPart('puzzlePlayer');
  const choosePicture = useSessionPart('choosePicture');
  const lookAt = useSessionPart('lookAt');
  const isElsewhere = useSession(
    ({ picture, lookBack, visitOrigin }) =>
      (picture ?? 'messages') !== 'messages' || isLookingBack(lookBack) || visitOrigin !== null,
  );
  if (!isElsewhere) return null;

  function goBack(): void {
    choosePicture(null);
    lookAt(FOLLOWING);
    showResult();
  }

  return (
    <button type="button" className="button button-small" onClick={goBack}>
      Back to the result
    </button>
  );
}
