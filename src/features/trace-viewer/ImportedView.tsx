import { ErrorBoundary } from '../../page/components/ErrorBoundary';
import type { ImportedContent } from '../../page/pageSession';
import { ClientHistoryPage } from './ClientHistoryPage';
import { TraceViewer } from './TraceViewer';
import { UnrecognizedLogPage } from './UnrecognizedLogPage';
import { WaitingForFilesPage } from './WaitingForFilesPage';

interface ImportedViewProps {
  readonly shown: ImportedContent;
  onChange(next: ImportedContent | null): void;
}

/** The screen for the user's own files: a trace, a client history or an unrecognized log. */
export function ImportedView({ shown, onChange }: ImportedViewProps) {
  const onClose = () => onChange(null);
  if ('awaited' in shown)
    return (
      <ErrorBoundary key="awaited" name="The files">
        <WaitingForFilesPage files={shown} onClose={onClose} />
      </ErrorBoundary>
    );
  if ('clients' in shown)
    return (
      <ErrorBoundary key={shown.reason} name="The history">
        <ClientHistoryPage history={shown} onClose={onClose} />
      </ErrorBoundary>
    );
  if (!('runs' in shown))
    return (
      <ErrorBoundary key={shown.files[0]?.text} name="The log">
        <UnrecognizedLogPage open={shown} onChange={onChange} onClose={onClose} />
      </ErrorBoundary>
    );
  return (
    <ErrorBoundary key={`${shown.opened} ${shown.shown}`} name="The trace">
      <TraceViewer imported={shown} onChange={onChange} onClose={onClose} />
    </ErrorBoundary>
  );
}
