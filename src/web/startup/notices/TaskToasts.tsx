import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession';
import './notices.css';

/** Shows the progress of reading and checking a log, with a Cancel button. */
export function CheckProgressToast() {
  const progress = useStore(useSessionPart('checkProgress'));
  if (!progress) return null;
  const { label, fraction, cancel } = progress;
  return (
    <div className="toast toast-late toast-check">
      <span data-announce>{label}…</span>
      <progress aria-label={label} value={fraction ?? undefined} />
      <button type="button" className="button button-small" onClick={cancel}>
        Cancel
      </button>
    </div>
  );
}
