import { LocateFixed, Maximize2, Minus, Plus } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { PanelMenu } from '../../page/components/Panel';
import { useHasDetails, useSession, useSessionPart } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { capitalize } from '../../paxos/protocolLabels';
import { getHighestSlot } from '../../session/snapshot/logCells';
import { MenuItem } from '../../ui/Menu';
import { PictureSwitch } from './PictureSwitch';
import { useShownPicture } from './useShownPicture';
import type { TimelineView } from './useTimelineView';

/** The filter lists the latest slots. Any other can be reached by selecting it in the log. */
const MAX_LISTED_SLOTS = 12;

export function TimelineToolbar({ view }: { readonly view: TimelineView }) {
  const hasDetails = useHasDetails();
  const zoomButtons = [
    ['Zoom out', '−', Minus, () => view.zoomBy(-1)],
    ['Zoom in', '+', Plus, () => view.zoomBy(1)],
    ['Show the whole run', '0', Maximize2, () => view.zoomAtCursor(view.zoom === 0 ? 1 : 0)],
  ] as const;
  return (
    <div className="timeline-tools">
      <PictureSwitch />
      <FollowButton view={view} />
      {hasDetails && <SlotFilter view={view} />}
      <PanelMenu label="Show">
        {hasDetails && <PictureMenuItems view={view} />}
        <TimelineToggles view={view} />
      </PanelMenu>
      {hasDetails &&
        zoomButtons.map(([name, key, Icon, onClick]) => (
          <button
            key={name}
            type="button"
            className="button button-link"
            aria-label={name}
            title={`${name} (${key})`}
            onClick={onClick}
          >
            <Icon size={14} aria-hidden="true" />
          </button>
        ))}
    </div>
  );
}

/** Returns to the present after the user has panned away from it. */
export function FollowButton({ view }: { readonly view: TimelineView }): ReactNode {
  if (view.isFollowing) return null;
  return (
    <button type="button" className="button button-link" onClick={view.follow}>
      <LocateFixed size={14} aria-hidden="true" /> Follow
    </button>
  );
}

/** The menu items that change what the timeline draws. */
export function TimelineToggles({ view }: { readonly view: TimelineView }): ReactElement {
  const updatePreferences = useSessionPart('updatePreferences');
  const hasDetails = useHasDetails();
  const { position } = useProtocolTerms();
  const { showsRoutine } = view.filter;
  return (
    <>
      {!hasDetails && (
        <MenuItem
          label={`Messages of all ${position}s`}
          checked={view.showsAllSlots}
          onSelect={() => {
            view.update({ showsAllSlots: !view.showsAllSlots });
            view.showPicture('messages');
          }}
        />
      )}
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

/** The switch's choices, since the tools of Details leave a narrow panel no room for it. */
function PictureMenuItems({ view }: { readonly view: TimelineView }): ReactElement[] {
  const shown = useShownPicture(false);
  const { position } = useProtocolTerms();
  const pictures = [
    ['messages', 'Messages as arrows'],
    ['ballots', 'Ballots as columns'],
    ['instances', `${capitalize(position)}s as columns`],
  ] as const;
  return pictures.map(([name, label]) => (
    <MenuItem
      key={name}
      label={label}
      checked={name === shown}
      onSelect={() => view.showPicture(name)}
    />
  ));
}

function SlotFilter({ view }: { readonly view: TimelineView }): ReactElement {
  const { position, first } = useProtocolTerms();
  const highest = useSession(({ snapshot }) => getHighestSlot(snapshot));
  const currentSlot = useSession((state) => state.currentSlot);
  const latest = Array.from({ length: MAX_LISTED_SLOTS }, (_, i) => highest - i);
  const slots = [...new Set([...latest, currentSlot, view.slot ?? currentSlot])]
    .filter((slot) => slot >= first)
    .sort((a, b) => a - b);
  return (
    <select
      className="select panel-select"
      aria-label={`Filter by ${position}`}
      value={view.slot ?? ''}
      onChange={({ target }) =>
        view.update({ slot: target.value === '' ? null : Number(target.value) })
      }
    >
      <option value="">All {position}s</option>
      {slots.map((slot) => (
        <option key={slot} value={slot}>{`${position} ${slot}`}</option>
      ))}
    </select>
  );
}
