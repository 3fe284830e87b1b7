import { X } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { DownloadDraftButton } from '../../components/buttons/DownloadDraftButton';
import { useSession, useSessionPart } from '../../hooks/useSession';
import './notices.css';

/** Warns that the browser refused to store a draft. It stays, whatever is opened, until it is dismissed. */
export function UnsavedDraft() {
  const drafts = useStore(useSessionPart('drafts').store, ({ all }) => all);
  // A problem is shown in the same place.
  const hasProblem = useSession(({ problem }) => problem !== null);
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const draft = drafts.find(({ id, isSaved }) => !isSaved && !dismissed.includes(id));
  if (!draft || hasProblem) return null;
  return (
    <div className="problem">
      <div>
        <div role="alert">
          <strong>“{draft.title}” is not saved</strong>
          <p className="problem-message">
            The browser’s storage is full or unavailable, so this draft is lost when the tab closes.
            Download it, or delete other drafts to make room.
          </p>
        </div>
        <div className="problem-actions">
          <DownloadDraftButton draft={draft} />
        </div>
      </div>
      <button
        type="button"
        className="button"
        aria-label="Dismiss"
        onClick={() => setDismissed([...dismissed, draft.id])}
      >
        <X size={16} aria-hidden="true" />
      </button>
    </div>
  );
}
