import { type MouseEvent, type ReactElement, useRef } from 'react';
import { usePageSession } from '../../hooks/useSession';
import type { PuzzleStatus, PuzzleStep } from '../../services/puzzles/puzzleStatus';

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
  const firstClicked = useRef('');

  /** The first click of a double click may put another button under the pointer, such as the one that gives the solution away. */
  const onClickOf = (label: string, act: () => void) => (event: MouseEvent) => {
    const isRepeat = event.detail > 1;
    if (!isRepeat) firstClicked.current = label;
    if (label === firstClicked.current) act();
  };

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
        onClick={onClickOf('Try again', () => hasFaults && puzzleGame.tryAgain())}
      >
        Try again
      </button>
      {mayGiveUp && (
        <button type="button" className="button" onClick={onClickOf('Give up', puzzleGame.giveUp)}>
          Give up
        </button>
      )}
      {/* One element serves all steps, so that it keeps the keyboard's focus. */}
      {step && (
        <button
          type="button"
          className={isOver ? 'button button-primary' : 'button'}
          onClick={onClickOf(STEP_LABELS[step.kind], () => take(step))}
        >
          {STEP_LABELS[step.kind]}
        </button>
      )}
    </>
  );
}
