import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { ErrorBoundary } from '../components/ErrorBoundary';
import { SessionProvider } from '../hooks/useSession';
import { connectToHost } from '../screens/presentation/embed/connectToHost';
import { EmbedProblem } from '../screens/presentation/embed/EmbedProblem';
import { openEmbed } from '../screens/presentation/embed/openEmbed';
import { reportBlockedForms } from '../services/frameSandbox';
import type { PageSession } from '../services/pageSession';
import { getSlidesOption } from '../services/url/embedOptions';
import { App } from './App';
import { takeOver } from './first-picture/takeOver';
import { StartupError } from './StartupError';

export { preloadView, whenViewPreloaded } from './Screen';

export function mountApp(element: HTMLElement, session: PageSession): Root {
  const root = createRoot(element);
  const page = (
    <StrictMode>
      <SessionProvider value={session}>
        <ErrorBoundary name="The page">
          <App />
        </ErrorBoundary>
      </SessionProvider>
    </StrictMode>
  );
  takeOver(element, () => flushSync(() => root.render(page)));
  return root;
}

export async function mountEmbed(element: HTMLElement, session: PageSession): Promise<void> {
  const problem = await openEmbed(session, getSlidesOption(location.hash));
  if (problem) createRoot(element).render(<EmbedProblem problem={problem} />);
  else {
    connectToHost(session);
    reportBlockedForms(session.notices.report);
    mountApp(element, session);
  }
}

export function mountStartupError(element: HTMLElement, reason: string, onRetry: () => void): void {
  createRoot(element).render(<StartupError reason={reason} onRetry={onRetry} />);
}
