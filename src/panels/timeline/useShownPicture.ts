import type { PictureName } from '../../narration/facts/pictures';
import { useSession, useShowsAllDetails } from '../../page/hooks/useSession';
import { getAskedPicture, getShownPicture } from '../../session/state/lookBack';

/** The picture that the user chose, or else the product's choice. */
export function useShownPicture(offersCluster: boolean): PictureName {
  const showsAll = useShowsAllDetails();
  return useSession((state) => {
    const showsCluster = offersCluster && getAskedPicture(state) === 'cluster';
    return showsCluster ? 'cluster' : getShownPicture(state, showsAll);
  });
}
