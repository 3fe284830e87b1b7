import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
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

export function mountStartupError(element: HTMLElement, reason: string, onRetry: () => void): void {
  createRoot(element).render(<StartupError reason={reason} onRetry={onRetry} />);
}
