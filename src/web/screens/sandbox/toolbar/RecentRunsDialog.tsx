import { type ReactElement, useState } from 'react';
import { Dialog } from '../../../design-system/Dialog';
import { usePageSession } from '../../../hooks/useSession';
import './recentRuns.css';

const formatTime = (time: number): string =>
  new Date(time).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' });

/** Lists the runs in which the user has acted, from all tabs. */
export function RecentRunsDialog({ onClose }: { onClose(): void }): ReactElement {
  const { sharing, screens } = usePageSession();
  const [runs] = useState(sharing.listRuns);
  return (
    <Dialog title="Recent runs" className="recent-runs" onClose={onClose}>
      {runs.length === 0 && <p>A run is kept here once you send a request or cause a fault.</p>}
      <ul>
        {runs.map(({ id, title, events, editedAt, isSaved, isOpen }) => (
          <li key={id}>
            <button
              type="button"
              className="button"
              aria-current={isOpen || undefined}
              onClick={() => {
                onClose();
                void screens.showRun(id);
              }}
            >
              <b translate="no">{title}</b>
              <span>
                {isOpen && 'Open now. '}
                {events} {events === 1 ? 'event' : 'events'}, changed {formatTime(editedAt)}
              </span>
              {!isSaved && <strong>Not saved: lost when this tab closes.</strong>}
            </button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
