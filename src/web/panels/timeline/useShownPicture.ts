import type { PictureName } from '#engine/narration/facts/focus/pictures';
import { getAskedPicture, getShownPicture } from '#engine/session/state/lookBack';
import { useSession, useShowsAllDetails } from '../../hooks/useSession.ts';

/** The picture that the user chose, or else the product's choice. */
export function useShownPicture(offersCluster: boolean): PictureName {
  const showsAll = useShowsAllDetails();
  return useSession((state) => {
    const showsCluster = offersCluster && getAskedPicture(state) === 'cluster';
    return showsCluster ? 'cluster' : getShownPicture(state, showsAll);
  });
}
