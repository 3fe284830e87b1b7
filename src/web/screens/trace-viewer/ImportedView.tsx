import { ErrorBoundary } from '../../components/ErrorBoundary';
import type { ImportedContent } from '../../services/trace/traceState';
import { ClientHistoryPage } from './ClientHistoryPage';
import { PatternEditorPage } from './PatternEditorPage';
import { TraceViewer } from './TraceViewer';
import { WaitingForFilesPage } from './WaitingForFilesPage';

/** The screen for the user's own files. */
export function ImportedView({ shown }: { shown: ImportedContent }) {
  return (
    <ErrorBoundary key={`${shown.type} ${'id' in shown ? shown.id : ''}`} name="The log">
      {shown.type === 'trace' && <TraceViewer imported={shown} />}
      {shown.type === 'patterns' && <PatternEditorPage log={shown} />}
      {shown.type === 'history' && <ClientHistoryPage history={shown} />}
      {shown.type === 'waiting' && (
        <WaitingForFilesPage files={shown} isDisconnected={shown.watch?.version === null} />
      )}
    </ErrorBoundary>
  );
}
