import { useStore } from 'zustand';
import { ScenarioLibrary } from '../features/library/ScenarioLibrary';
import { FileDropTarget } from '../features/notices/FileDropTarget';
import { ProblemAlert } from '../features/notices/ProblemAlert';
import { ProgressToast } from '../features/notices/ProgressToast';
import { Toast } from '../features/notices/Toast';
import { UnsavedDraft } from '../features/notices/UnsavedDraft';
import { ErrorBoundary } from '../page/components/ErrorBoundary';
import { useActions, useSession } from '../page/hooks/useSession';
import { usePreferredTheme } from '../page/hooks/useTheme';
import type { PageView } from '../page/layout';
import type { ImportedContent } from '../page/pageSession';
import { lazyComponent } from '../ui/lazyComponent';
import './app.css';

const TraceViewer = lazyComponent(
  async () => (await import('../features/trace-viewer/TraceViewer')).TraceViewer,
);
const WaitingForFilesPage = lazyComponent(
  async () => (await import('../features/trace-viewer/WaitingForFilesPage')).WaitingForFilesPage,
);
const QrCodeDialog = lazyComponent(
  async () => (await import('../features/share/QrCodeDialog')).QrCodeDialog,
);
const ClientHistoryPage = lazyComponent(
  async () => (await import('../features/trace-viewer/ClientHistoryPage')).ClientHistoryPage,
);
const UnrecognizedLogPage = lazyComponent(
  async () => (await import('../features/trace-viewer/UnrecognizedLogPage')).UnrecognizedLogPage,
);
const loadPresentation = () => import('../features/presentation/Presentation');
const loadSandbox = () => import('../features/sandbox/Sandbox');
const Presentation = lazyComponent(async () => (await loadPresentation()).Presentation);
const Sandbox = lazyComponent(async () => (await loadSandbox()).Sandbox);

/** Starts loading a view's code. A failed load is retried when the view renders. */
export function preloadView(view: PageView): void {
  (view === 'stage' ? loadPresentation() : loadSandbox()).catch(() => {});
}

/**
 * The root component: shows the simulation or an imported file, plus the dialogs and notices common
 * to both.
 */
export function App() {
  usePreferredTheme();
  const imported = useActions('imported');
  const shown = useStore(imported);
  const showsQrCode = useSession(({ form }) => form?.kind === 'code');
  return (
    <div className="app">
      {shown ? (
        <div className="app-page">
          <ImportedView shown={shown} onChange={(next) => imported.setState(next, true)} />
        </div>
      ) : (
        <SimulationView />
      )}
      <ErrorBoundary name="The list of scenarios">
        <ScenarioLibrary />
      </ErrorBoundary>
      {showsQrCode && (
        <ErrorBoundary name="The QR code">
          <QrCodeDialog />
        </ErrorBoundary>
      )}
      <ErrorBoundary name="A message">
        <Toast />
        <ProgressToast />
        <ProblemAlert />
        <UnsavedDraft />
        <FileDropTarget />
      </ErrorBoundary>
    </div>
  );
}

interface ImportedViewProps {
  readonly shown: ImportedContent;
  onChange(next: ImportedContent | null): void;
}

function ImportedView({ shown, onChange }: ImportedViewProps) {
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

function SimulationView() {
  const view = useStore(useActions('layout'), (present) => present.view);
  return view === 'stage' ? <Presentation /> : <Sandbox />;
}
