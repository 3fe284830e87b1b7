import { Download } from 'lucide-react';
import { useEffect, useState } from 'react';
import { usePageSession } from '../hooks/useSession';

const load = () => import('../../features/share/saveRecording');

/** Lets the user download the run after an error. */
export function SaveRunButton() {
  const session = usePageSession();
  const [status, setStatus] = useState('');
  // Preloaded, because the server may be unreachable by the time the user clicks.
  useEffect(() => void load().catch(() => {}), []);

  async function save(): Promise<void> {
    try {
      const { downloadRecording } = await load();
      setStatus(downloadRecording(session, ''));
    } catch (error) {
      setStatus(`It cannot be saved: ${(error as Error).message}`);
    }
  }

  return (
    <>
      <button type="button" className="button" onClick={() => void save()}>
        <Download size={16} aria-hidden="true" /> Save the run as a file
      </button>
      <span role="status">{status}</span>
    </>
  );
}
