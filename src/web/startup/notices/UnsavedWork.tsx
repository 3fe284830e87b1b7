import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { isTooLarge } from '#engine/scenario/sharing/link/codec';
import { ConfirmButton } from '../../components/buttons/ConfirmButton.tsx';
import { DownloadDraftButton } from '../../components/buttons/DownloadDraftButton.tsx';
import { useDownload } from '../../hooks/useDownload.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import {
  type HeldVersion,
  hasUnsavedWork,
  type SavingState,
} from '../../services/saving/runSaver.ts';
import { isStoredDraft } from '../../services/saving/savedRun.ts';
import { unsavedTexts } from '../../services/storage.ts';
import './notices.css';

const loadRecentRuns = () => import('../../dialogs/recent-runs/RecentRunsDialog.tsx');

/**
 * A warning that stays on every screen while any run, draft, progress or score is not saved.
 */
export function UnsavedWork(): ReactElement {
  const saving = useStore(useSessionPart('sharing').saving);
  const isUnsaved = hasUnsavedWork(saving, useStore(unsavedTexts));
  const layout = useSessionPart('layout');
  const showsRuns = useStore(layout, (present) => present.showsRecentRuns);
  const setShowsRuns = (showsRecentRuns: boolean): void => layout.setState({ showsRecentRuns });
  const close = (): void => setShowsRuns(false);
  const runs = useDownload(showsRuns ? loadRecentRuns : null, close);
  const [held] = saving.held;
  const draft = held ? undefined : saving.unsaved.find(isStoredDraft);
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
              {held ? (
                <HeldVersionButtons key={held.id} id={held.id} />
              ) : (
                <button type="button" className="button" onClick={() => setShowsRuns(true)}>
                  Recent runs…
                </button>
              )}
            </div>
          </div>
        </div>
      )}
      {runs && <runs.RecentRunsDialog onClose={close} />}
    </>
  );
}

function HeldVersionButtons({ id }: Pick<HeldVersion, 'id'>): ReactElement {
  const { keepVersion, deleteOwnVersion } = useSessionPart('sharing');
  return (
    <>
      <button type="button" className="button" onClick={() => keepVersion(id)}>
        Keep this version
      </button>
      <ConfirmButton
        label="Delete it…"
        question="Delete this version for good?"
        confirmLabel="Delete this version"
        onConfirm={() => deleteOwnVersion(id)}
      />
    </>
  );
}

function describeUnsaved({ held, unsaved, failure }: SavingState): [title: string, advice: string] {
  const [version] = held;
  if (version)
    return [
      'This tab has a version that is not saved',
      version.conflict === 'changed'
        ? `Another tab has changed “${version.title}”.`
        : `“${version.title}” is no longer stored in this browser.`,
    ];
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
