import { useEmbeddedIn } from '../features/embed/useEmbeddedIn';
import { ScenarioLibrary } from '../features/library/ScenarioLibrary';
import { CheckProgressToast } from '../features/notices/CheckProgressToast';
import { FileDropTarget } from '../features/notices/FileDropTarget';
import { ProblemAlert } from '../features/notices/ProblemAlert';
import { ProgressToast } from '../features/notices/ProgressToast';
import { Toast } from '../features/notices/Toast';
import { UnsavedDraft } from '../features/notices/UnsavedDraft';
import { UpdateOffer } from '../features/offline/UpdateOffer';
import { QrCodeDialog } from '../features/share/QrCodeDialog';
import { ErrorBoundary } from '../page/components/ErrorBoundary';
import { useSession } from '../page/hooks/useSession';
import { usePreferredTheme } from '../page/hooks/useTheme';
import { Screen } from './Screen';
import './app.css';
import '../features/embed/embed.css';

/**
 * The root component: shows the simulation or an imported file, plus the dialogs and notices common
 * to both.
 */
export function App() {
  usePreferredTheme();
  const showsQrCode = useSession(({ form }) => form?.kind === 'code');
  const isEmbedded = useEmbeddedIn() !== null;
  return (
    <div className="app" data-embedded={isEmbedded || undefined}>
      <Screen />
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
        {!isEmbedded && <UpdateOffer />}
        {!isEmbedded && <FileDropTarget />}
      </ErrorBoundary>
    </div>
  );
}
