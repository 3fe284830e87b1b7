import './startupError.css';

/**
 * Shown when the app fails to start. `index.html` has a similar message for when this component
 * cannot be loaded either.
 */
export function StartupError({ reason, onRetry }: { reason: string; onRetry(): void }) {
  return (
    <main className="not-started">
      <div role="alert">
        <h1>Paxoscope has not started</h1>
        <p>Part of it could not be loaded. Check your connection.</p>
        <p className="mono">{reason}</p>
      </div>
      <button type="button" className="button button-primary" onClick={onRetry}>
        Try again
      </button>
    </main>
  );
}
