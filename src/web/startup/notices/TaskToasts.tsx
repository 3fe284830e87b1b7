import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { slideSaving } from '../../screens/presentation/deck/slideSaving.ts';
import type { TaskProgress } from '../../services/taskProgress.ts';
import './notices.css';

/**
 * Shows the progress of checking imported files and of saving slides, each with a Cancel button.
 */
export function TaskToasts(): ReactNode {
  const checking = useStore(useSessionPart('checkProgress'));
  const saving = useStore(slideSaving, ({ progress }) => progress);
  // The *Share* dialog shows the same progress, and covers the toasts.
  const isSharing = useSession(({ form }) => form?.kind === 'share');
  return (
    <>
      {checking && <TaskToast {...checking} />}
      {saving && !isSharing && <TaskToast {...saving} isAnnounced={false} />}
    </>
  );
}

interface TaskToastProps extends TaskProgress {
  /** Whether screen readers announce the label. Pass false for a label that changes too often. */
  readonly isAnnounced?: boolean;
}

function TaskToast({ label, fraction, cancel, isAnnounced = true }: TaskToastProps): ReactNode {
  return (
    <div className="toast toast-late toast-task">
      <span data-announce={isAnnounced}>{label}…</span>
      <progress aria-label={label} value={fraction ?? undefined} />
      <button type="button" className="button button-small" onClick={cancel}>
        Cancel
      </button>
    </div>
  );
}
