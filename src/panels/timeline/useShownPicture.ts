import { useSession } from '../../page/hooks/useSession';
import type { PictureName } from '../../session/pictures';

/** The picture that the user chose, or else the product's choice. */
export function useShownPicture(offersCluster: boolean): PictureName {
  return useSession(({ picture }) => {
    const isOffered = picture !== null && (offersCluster || picture !== 'cluster');
    return isOffered ? picture : 'messages';
  });
}
