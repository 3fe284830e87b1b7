import type { ReactNode } from 'react';
import { FOLLOWING, isLookingBack } from '#engine/session/state/lookBack';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/** A puzzle has no titles' row, so this one button returns from a visit, a pan or another picture. */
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
