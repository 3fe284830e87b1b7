import { Download } from 'lucide-react';
import { useState } from 'react';
import { isPageSession, useDiagramSession } from '../../hooks/useSession.ts';
import { downloadRecording } from '../../services/saving/saveRecording.ts';

/** Lets the user download the run after an error. */
export function SaveRunButton() {
  const session = useDiagramSession();
  const [status, setStatus] = useState('');
  // The speaker window has only copies of the slides, so it has no run to save.
  if (!isPageSession(session)) return null;

  const save = (): void => {
    try {
      setStatus(downloadRecording(session, ''));
    } catch (error) {
      setStatus(`It cannot be saved: ${(error as Error).message}`);
    }
  };

  return (
    <>
      <button type="button" className="button" onClick={save}>
        <Download size={16} aria-hidden="true" /> Save the run as a file
      </button>
      <span role="status">{status}</span>
    </>
  );
}
