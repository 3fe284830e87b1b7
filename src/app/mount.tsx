import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { connectToHost } from '../features/embed/connectToHost';
import { EmbedProblem } from '../features/embed/EmbedProblem';
import { getSlidesOption } from '../features/embed/embedOptions';
import { openEmbed } from '../features/embed/openEmbed';
import { ErrorBoundary } from '../page/components/ErrorBoundary';
import { SessionProvider } from '../page/hooks/useSession';
import type { PageSession } from '../page/pageSession';
import { App } from './App';
import { StartupError } from './StartupError';

export { preloadView } from './Screen';

export function mountApp(element: HTMLElement, session: PageSession): void {
  createRoot(element).render(
    <StrictMode>
      <SessionProvider value={session}>
        <ErrorBoundary name="The page">
          <App />
        </ErrorBoundary>
      </SessionProvider>
    </StrictMode>,
  );
}

export async function mountEmbed(element: HTMLElement, session: PageSession): Promise<void> {
  const problem = await openEmbed(session, getSlidesOption(location.hash));
  if (problem) createRoot(element).render(<EmbedProblem problem={problem} />);
  else mountApp(element, connectToHost(session));
}

export function mountStartupError(element: HTMLElement, reason: string, onRetry: () => void): void {
  createRoot(element).render(<StartupError reason={reason} onRetry={onRetry} />);
}
