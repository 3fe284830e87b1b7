import type { ReactElement } from 'react';
import { usePageSession } from '../../hooks/useSession.ts';
import type { PuzzleStatus, PuzzleStep } from '../../services/puzzles/puzzleStatus.ts';

const STEP_LABELS: Readonly<Record<PuzzleStep['kind'], string>> = {
  hint: 'Hint',
  solution: 'Show a solution',
  whyNot: 'Show why not',
  next: 'Next puzzle',
};

interface PuzzleButtonsProps {
  readonly status: PuzzleStatus;
  readonly hasFaults: boolean;
}

export function PuzzleButtons({ status, hasFaults }: PuzzleButtonsProps): ReactElement {
  const { puzzleGame, scenarios, layout } = usePageSession();
  const { step, isOver, mayGiveUp } = status;

  function take(next: PuzzleStep): void {
    if (next.kind === 'next') void scenarios.openInView(next.id, layout.getState().view);
    else if (next.kind === 'hint') puzzleGame.showHint();
    else puzzleGame.showPreparedRun();
  }

  return (
    <>
      <button
        type="button"
        className="button"
        aria-disabled={!hasFaults}
        onClick={() => hasFaults && puzzleGame.tryAgain()}
      >
        Try again
      </button>
      {mayGiveUp && (
        <button type="button" className="button" onClick={puzzleGame.giveUp}>
          Give up
        </button>
      )}
      {/* One element serves all steps, so that it keeps the keyboard's focus. */}
      {step && (
        <button
          type="button"
          className={isOver ? 'button button-primary' : 'button'}
          onClick={() => take(step)}
        >
          {STEP_LABELS[step.kind]}
        </button>
      )}
    </>
  );
}
