import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { SessionProvider } from '../hooks/useSession.ts';
import { connectToHost } from '../screens/presentation/embed/connectToHost.ts';
import { EmbedProblem } from '../screens/presentation/embed/EmbedProblem.tsx';
import { openEmbed } from '../screens/presentation/embed/openEmbed.ts';
import { reportBlockedForms } from '../services/frameSandbox.ts';
import type { PageSession } from '../services/pageSession.ts';
import { getSlidesOption } from '../services/url/embedOptions.ts';
import { App } from './App.tsx';
import { takeOver } from './first-picture/takeOver.ts';
import { StartupError } from './StartupError.tsx';

export { preloadView, whenViewPreloaded } from './Screen.tsx';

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
