import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import type { PictureName } from '../../session/facts/pictures';
import type { TimelineTarget } from '../../ui/diagrams/timeline/findTarget';
import type { TimelineAction } from '../../ui/diagrams/timeline/useTimelinePointer';
import type { TimelineView } from './useTimelineView';

/** What a click on a column or a fold does. It changes the view, and never the run. */
export function useColumnClicks(
  view: TimelineView,
  picture: PictureName,
): (target: TimelineTarget) => TimelineAction | null {
  const { position } = useProtocolTerms();
  return (target) => {
    if (target.kind === 'column') {
      const { slot, step } = target;
      return {
        label: `show the messages of ${position} ${slot}`,
        perform: () => view.openColumn(slot, step),
      };
    }
    if (target.kind !== 'fold') return null;
    // Beside the arrows there is no room to pan.
    if (picture === 'messages')
      return {
        label: `show all ${position}s`,
        perform: () => view.showPicture('instances'),
      };
    const label = target.direction < 0 ? 'go back' : 'go forward';
    return { label, perform: () => view.lookAt({ pannedBy: target.pannedBy }) };
  };
}
