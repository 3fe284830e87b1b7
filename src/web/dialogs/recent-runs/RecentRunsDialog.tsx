import { Trash2 } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { ConfirmButton } from '../../components/buttons/ConfirmButton.tsx';
import { Dialog } from '../../design-system/Dialog.tsx';
import { usePageSession } from '../../hooks/useSession.ts';
import { eraseEverything } from '../../services/erasure.ts';
import type { PageSession } from '../../services/pageSession.ts';
import './recentRuns.css';

const ROWS_AT_ONCE = 100;

/**
 * The *Recent runs* dialog. It lists the saved runs and exercise attempts in which the user has
 * acted, from all tabs, and lets the user open or delete them.
 */
export function RecentRunsDialog({ onClose }: { onClose(): void }): ReactElement {
  const { sharing } = usePageSession();
  const [runs, setRuns] = useState(sharing.listRuns);
  const [rowCount, setRowCount] = useState(ROWS_AT_ONCE);
  const [times] = useState(
    () => new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'medium' }),
  );

  const [isRefreshed, setRefreshed] = useState(false);

  /**
   * Reloads the list from storage and tells the user about it. It is called when a deletion finds
   * that another tab has changed a run.
   */
  function refresh(): void {
    setRuns(sharing.listRuns());
    setRefreshed(true);
  }

  function deleteAll(): void {
    sharing.deleteRuns(runs);
    if (sharing.listRuns().length > 0) refresh();
    else setRuns([]);
  }

  return (
    <Dialog title="Recent runs" className="recent-runs" onClose={onClose}>
      {isRefreshed && (
        <p role="alert">
          Another tab has changed this list, so it has been refreshed. No run that changed was
          deleted.
        </p>
      )}
      {runs.length === 0 && (
        <p>
          A run is kept here once you send a request, cause a fault, set up a log or make a move in
          an exercise.
        </p>
      )}
      <ul>
        {runs.slice(0, rowCount).map((run) => (
          <RunRow
            key={run.id}
            run={run}
            time={times.format(run.editedAt)}
            onOpen={onClose}
            onOutdated={refresh}
          />
        ))}
        {runs.length > rowCount && (
          <li>
            <button
              type="button"
              className="button"
              onClick={() => setRowCount(rowCount + ROWS_AT_ONCE)}
            >
              Show older runs
            </button>
          </li>
        )}
      </ul>
      <footer>
        {runs.length > 0 && (
          <ConfirmButton
            label="Delete all…"
            question="Delete all runs and attempts for good? Drafts and progress stay."
            confirmLabel="Delete all runs"
            onConfirm={deleteAll}
          />
        )}
        <ConfirmButton
          label="Erase everything…"
          question="Permanently erase everything that Paxoscope keeps in this browser? This includes runs, attempts, drafts, playlists, progress, scores and settings. Other tabs of Paxoscope are cleared too. Links in the browser’s own history remain."
          confirmLabel="Erase everything"
          onConfirm={eraseEverything}
        />
      </footer>
    </Dialog>
  );
}

interface RunRowProps {
  readonly run: ReturnType<PageSession['sharing']['listRuns']>[number];
  readonly time: string;
  onOpen(): void;
  onOutdated(): void;
}

function RunRow({ run, time, onOpen, onOutdated }: RunRowProps): ReactElement {
  const { sharing, screens } = usePageSession();
  const { id, title, events, exercise, isSolved, isSaved, isOpen } = run;
  const [deletion, setDeletion] = useState<{ undo(): void } | null>(null);

  function open(): void {
    onOpen();
    void screens.showRun(id);
  }

  function deleteOrUndo(): void {
    deletion?.undo();
    const undo = deletion ? null : sharing.deleteRuns([run]);
    setDeletion(undo && { undo });
    if (!deletion && !undo) onOutdated();
  }

  return (
    <li>
      {deletion ? (
        <p role="alert">
          Deleted.{' '}
          <span className="visually-hidden">{`That was “${title}”. Undo has the focus.`}</span>
        </p>
      ) : (
        <button
          type="button"
          className="button recent-run"
          aria-current={isOpen || undefined}
          onClick={open}
        >
          <b translate="no">{title}</b>
          <span>
            {isOpen && 'Open now. '}
            {exercise && (isSolved ? 'A solved attempt. ' : 'An attempt. ')}
            {events} {events === 1 ? 'event' : 'events'}, changed {time}
          </span>
          {!isSaved && <strong>Not saved: lost when this tab closes.</strong>}
        </button>
      )}
      {/* One button for both, so that it keeps the focus. */}
      <button
        type="button"
        className="button"
        aria-label={deletion ? undefined : `Delete “${title}”`}
        onClick={deleteOrUndo}
      >
        {!deletion && <Trash2 size={16} aria-hidden="true" />}
        {deletion ? 'Undo' : 'Delete'}
      </button>
    </li>
  );
}
