import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { OpenFileButton } from '../../components/buttons/OpenFileButton.tsx';
import { useSessionPart } from '../../hooks/useSession.ts';
import './traceViewer.css';

/**
 * The header of *Check your lab*. It names the imported files, and has buttons to open other files
 * or close these.
 */
export function TraceViewerHeader({ tools, children }: { tools?: ReactNode; children: ReactNode }) {
  const imported = useSessionPart('imported');
  const isClusterBehind = useStore(useSessionPart('layout'), ({ view }) => view !== 'check');
  return (
    <section className="trace-header" aria-label="Open files">
      <p className="trace-title">{children}</p>
      {tools}
      <OpenFileButton className="button">Open files…</OpenFileButton>
      <button type="button" className="button" onClick={() => imported.setState(null, true)}>
        <X size={16} aria-hidden="true" />{' '}
        {isClusterBehind ? 'Back to the cluster' : 'Close the log'}
      </button>
    </section>
  );
}
