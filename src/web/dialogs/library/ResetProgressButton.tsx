import { useState } from 'react';
import { resetProgress } from '../../services/course/courseProgress';
import { forgetSolvedPuzzles } from '../../services/puzzles/solvedPuzzles';

/** Asks for a second click, because progress cannot be restored. */
export function ResetProgressButton() {
  const [isAsking, setAsking] = useState(false);
  function onClick(): void {
    setAsking(!isAsking);
    if (!isAsking) return;
    resetProgress();
    forgetSolvedPuzzles();
  }
  return (
    <button type="button" className="button" onClick={onClick} onBlur={() => setAsking(false)}>
      {isAsking ? 'Press again to erase your progress' : 'Reset progress'}
    </button>
  );
}
