import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import type { ImportedContent } from '../../services/trace/traceState.ts';
import { ClientHistoryPage } from './ClientHistoryPage.tsx';
import { PatternEditorPage } from './PatternEditorPage.tsx';
import { TraceViewer } from './TraceViewer.tsx';
import { WaitingForFilesPage } from './WaitingForFilesPage.tsx';

/**
 * Shows the page that fits the files that the user has imported: a checked trace, the pattern
 * editor, a call history or a waiting page.
 */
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
