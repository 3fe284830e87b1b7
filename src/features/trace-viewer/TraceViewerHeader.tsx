import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { MainNavigation } from '../../page/components/MainNavigation';
// The sandbox imports this style sheet too, but may not have been loaded.
import '../sandbox/header/sandboxHeader.css';
import './traceViewer.css';

/** Names the imported content, with a button back to the simulation. */
export function TraceViewerHeader({ children, onClose }: { children: ReactNode; onClose(): void }) {
  return (
    <header className="header foreign-header">
      <h1 className="header-name">Paxoscope</h1>
      <MainNavigation />
      <p className="foreign-title">{children}</p>
      <button type="button" className="button" onClick={onClose}>
        <X size={16} aria-hidden="true" /> Back to the cluster
      </button>
    </header>
  );
}
