import { useHasDetails, useSession } from '../../page/hooks/useSession';
import { choosePicture } from '../../session/explanation/choosePicture';
import type { PictureName } from '../../session/pictures';
import { useTimelineView } from './useTimelineView';

/** The picture that the user chose, or else the product's choice. */
export function useShownPicture(offersCluster: boolean): PictureName {
  const { openedColumn } = useTimelineView();
  const hasDetails = useHasDetails();
  return useSession((state) => {
    const { picture, lesson } = state;
    if (openedColumn?.showsMessages) return 'messages';
    if (picture !== null && (offersCluster || picture !== 'cluster')) return picture;
    // Details is for looking at messages, and a lesson's captions point at them.
    const needsArrows = hasDetails || lesson.stepping === 'beats';
    return needsArrows ? 'messages' : choosePicture(state).picture;
  });
}
