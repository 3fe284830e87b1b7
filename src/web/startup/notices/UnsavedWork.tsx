import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { isTooLarge } from '#engine/scenario/sharing/link/codec';
import { DownloadDraftButton } from '../../components/buttons/DownloadDraftButton.tsx';
import { useDownload } from '../../hooks/useDownload.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { hasUnsavedWork, type SavingState } from '../../services/saving/runSaver.ts';
import { isStoredDraft } from '../../services/saving/savedRun.ts';
import { unsavedTexts } from '../../services/storage.ts';
import './notices.css';

const loadRecentRuns = () => import('../../dialogs/recent-runs/RecentRunsDialog.tsx');

/**
 * A warning that stays on every screen while any run, draft, progress or score could not be saved.
 */
export function UnsavedWork(): ReactElement {
  const saving = useStore(useSessionPart('sharing').saving);
  const isUnsaved = hasUnsavedWork(saving, useStore(unsavedTexts));
  const layout = useSessionPart('layout');
  const showsRuns = useStore(layout, (present) => present.showsRecentRuns);
  const setShowsRuns = (showsRecentRuns: boolean): void => layout.setState({ showsRecentRuns });
  const close = (): void => setShowsRuns(false);
  const runs = useDownload(showsRuns ? loadRecentRuns : null, close);
  const draft = saving.unsaved.find(isStoredDraft);
  const [title, advice] = describeUnsaved(saving);
  return (
    <>
      {isUnsaved && (
        <div className="problem problem-lasting">
          <div>
            <div role="alert">
              <strong>{title}</strong>
              <p className="problem-message">{advice}</p>
              {draft?.leftOut && (
                <p className="problem-message">Its download is not complete. {draft.leftOut}</p>
              )}
            </div>
            <div className="problem-actions">
              {draft && <DownloadDraftButton draft={draft} />}
              <button type="button" className="button" onClick={() => setShowsRuns(true)}>
                Recent runs…
              </button>
            </div>
          </div>
        </div>
      )}
      {runs && <runs.RecentRunsDialog onClose={close} />}
    </>
  );
}

function describeUnsaved({ unsaved, failure }: SavingState): [title: string, advice: string] {
  if (failure)
    return [
      'A run is not saved',
      isTooLarge(failure)
        ? 'It is too large. Share saves it as a file.'
        : `It has a value that cannot be stored: ${failure.reason}. Undo the action that caused it.`,
    ];
  const work = unsaved.find(isStoredDraft) ?? unsaved[0];
  const name = isStoredDraft(work)
    ? `“${work.title}”`
    : work?.exercise
      ? 'Your attempt'
      : 'Your run';
  return [
    work ? `${name} is not saved` : 'Your progress and scores are not saved',
    'The browser’s storage is full or blocked. Deleting runs may make room.',
  ];
}
