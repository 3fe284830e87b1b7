import { Component, type ReactNode } from 'react';
import { SaveRunButton } from './buttons/SaveRunButton.tsx';

interface ErrorBoundaryProps {
  /** Names the content in the error message, such as "The timeline". */
  readonly name: string;
  readonly children: ReactNode;
}

interface ErrorBoundaryState {
  readonly error: Error | null;
}

/**
 * Catches a rendering error in its children and shows a message in their place, so that the run
 * continues and the rest of the page stays visible.
 */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: null };

  static getDerivedStateFromError(error: Error): ErrorBoundaryState {
    return { error };
  }

  override render() {
    const { error } = this.state;
    if (!error) return this.props.children;
    return (
      <div className="panel-error">
        <div role="alert">
          <p>
            <b>{this.props.name} could not be drawn.</b> The run is kept.
          </p>
          <p className="mono">{error.message}</p>
        </div>
        <div className="panel-error-actions">
          <button
            type="button"
            className="button button-primary"
            onClick={() => this.setState({ error: null })}
          >
            Draw it again
          </button>
          <SaveRunButton />
        </div>
      </div>
    );
  }
}
