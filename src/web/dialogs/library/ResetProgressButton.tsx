import { type ReactElement, useRef, useSyncExternalStore } from 'react';
import { erasedProgress } from '../../services/course/playlistProgress.ts';
import { eraseProgress, undoErasingProgress } from './progressReset.ts';

/**
 * The *Reset progress* button, which erases the user's progress in the course and the puzzles.
 * After a reset, it also shows an *Undo reset* button.
 */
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
