import { LocateFixed } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { MenuItem } from '../../design-system/Menu';
import { useSession, useSessionPart, useShowsAllDetails } from '../../hooks/useSession';
import { useProtocolTerms } from '../../hooks/useVocabulary';
import { updateDetails } from '../../services/layout';
import type { TimelineView } from './useTimelineView';

/** Returns to the present after the user has panned away from it. */
export function FollowButton({ view }: { readonly view: TimelineView }): ReactNode {
  const isVisiting = useSession(({ visitOrigin }) => visitOrigin !== null);
  if (view.isFollowing || isVisiting) return null;
  return (
    <button type="button" className="button button-link" onClick={view.follow}>
      <LocateFixed size={14} aria-hidden="true" /> Follow
    </button>
  );
}

/** The menu items that change what the timeline draws. */
export function TimelineToggles({ view }: { readonly view: TimelineView }): ReactElement {
  const updatePreferences = useSessionPart('updatePreferences');

  const { position } = useProtocolTerms();
  const { showsRoutine } = view.filter;
  const layout = useSessionPart('layout');
  const showsAllDetails = useShowsAllDetails();
  const showsAllSlots = showsAllDetails || view.showsAllSlots;

  function toggleAllSlots(): void {
    view.update({ showsAllSlots: !showsAllSlots });
    if (showsAllDetails) updateDetails(layout, { showsAll: false });
    view.showPicture('messages');
  }

  return (
    <>
      <MenuItem
        label={`Messages of all ${position}s`}
        checked={showsAllSlots}
        onSelect={toggleAllSlots}
      />
      <MenuItem
        label="The whole run"
        checked={view.zoom === 0}
        onSelect={() => {
          view.zoomAtCursor(view.zoom === 0 ? 1 : 0);
          view.showPicture('messages');
        }}
      />
      <MenuItem
        label="Events spaced by their time"
        checked={view.spacing === 'time'}
        onSelect={() => view.update({ spacing: view.spacing === 'time' ? 'even' : 'time' })}
      />
      <MenuItem
        label="Routine events: heartbeats, acknowledgements, retries"
        checked={showsRoutine}
        onSelect={() => updatePreferences({ heartbeats: showsRoutine ? 'faded' : 'full' })}
      />
    </>
  );
}
