import type { PictureName } from '#engine/narration/facts/focus/pictures';
import { getAskedPicture, getShownPicture } from '#engine/session/state/lookBack';
import { useSession, useShowsAllDetails } from '../../hooks/useSession.ts';

/**
 * Returns the view of the run that is shown, such as *Messages* or *Ballots*. This is the user's
 * choice if they made one, and otherwise the default for the run.
 */
export function useShownPicture(offersCluster: boolean): PictureName {
  const showsAll = useShowsAllDetails();
  return useSession((state) => {
    const showsCluster = offersCluster && getAskedPicture(state) === 'cluster';
    return showsCluster ? 'cluster' : getShownPicture(state, showsAll);
  });
}
