import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { ScenarioLibrary } from '../features/library/ScenarioLibrary';
import { CheckProgressToast } from '../features/notices/CheckProgressToast';
import { FileDropTarget } from '../features/notices/FileDropTarget';
import { ProblemAlert } from '../features/notices/ProblemAlert';
import { ProgressToast } from '../features/notices/ProgressToast';
import { Toast } from '../features/notices/Toast';
import { UnsavedDraft } from '../features/notices/UnsavedDraft';
import { QrCodeDialog } from '../features/share/QrCodeDialog';
import { ErrorBoundary } from '../page/components/ErrorBoundary';
import { useActions, useSession } from '../page/hooks/useSession';
import { usePreferredTheme } from '../page/hooks/useTheme';
import type { PageView } from '../page/layout';
import './app.css';

// Each screen is a separate download. Everything that a screen can open is bundled with it.
const loadPresentation = () => import('../features/presentation/Presentation');
const loadSandbox = () => import('../features/sandbox/Sandbox');
const loadImportedView = () => import('../features/trace-viewer');
const Presentation = lazy(async () => ({ default: (await loadPresentation()).Presentation }));
const Sandbox = lazy(async () => ({ default: (await loadSandbox()).Sandbox }));
const ImportedView = lazy(async () => ({ default: (await loadImportedView()).ImportedView }));
const CheckStartPage = lazy(async () => ({ default: (await loadImportedView()).CheckStartPage }));

/** Starts loading a view's code. A failed load is retried when the view renders. */
export function preloadView(view: PageView): void {
  if (view === 'check') loadImportedView().catch(() => {});
  else (view === 'stage' ? loadPresentation() : loadSandbox()).catch(() => {});
}

/**
 * The root component: shows the simulation or an imported file, plus the dialogs and notices common
 * to both.
 */
export function App() {
  usePreferredTheme();
  const shown = useStore(useActions('imported'));
  const view = useStore(useActions('layout'), (layout) => layout.view);
  const showsQrCode = useSession(({ form }) => form?.kind === 'code');
  return (
    <div className="app">
      <ErrorBoundary key={`${shown !== null} ${view === 'stage'}`} name="The page">
        <Suspense>
          {shown ? (
            <div className="app-page">
              <ImportedView shown={shown} />
            </div>
          ) : view === 'check' ? (
            <div className="app-page">
              <CheckStartPage />
            </div>
          ) : view === 'stage' ? (
            <Presentation />
          ) : (
            <Sandbox />
          )}
        </Suspense>
      </ErrorBoundary>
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
        <CheckProgressToast />
        <ProblemAlert />
        <UnsavedDraft />
        <FileDropTarget />
      </ErrorBoundary>
    </div>
  );
}
