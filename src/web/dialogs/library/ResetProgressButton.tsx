import { type ReactElement, useRef, useSyncExternalStore } from 'react';
import { erasedProgress } from '../../services/course/playlistProgress.ts';
import { eraseProgress, undoErasingProgress } from './progressReset.ts';

/** Erases the progress in the course and the puzzles, and from then on offers to undo that. */
export function ResetProgressButton(): ReactElement {
  const erased = useSyncExternalStore(erasedProgress.subscribe, erasedProgress.read, () => '');
  const reset = useRef<HTMLButtonElement>(null);
  function undo(): void {
    undoErasingProgress();
    reset.current?.focus();
  }
  return (
    <>
      <button ref={reset} type="button" className="button" onClick={eraseProgress}>
        Reset progress
      </button>
      {erased && (
        <button type="button" className="button" onClick={undo}>
          Undo reset
        </button>
      )}
    </>
  );
}
