import { PUZZLES } from '#engine/scenario/course/puzzles';
import type { OpenPuzzle } from './openPuzzle.ts';
import { isRevealed, type PuzzleHelp } from './puzzleHelp.ts';

/** The way forward, which the bar's last button takes. */
export type PuzzleStep =
  | { readonly kind: 'hint' | 'solution' | 'whyNot' }
  | { readonly kind: 'next'; readonly id: string };

export interface PuzzleStatus {
  readonly verdict: 'untried' | 'notSolved' | 'solved' | 'impossible';
  /** It is solved, or has admitted that it cannot be. */
  readonly isOver: boolean;
  readonly hint: string | null;
  readonly mayGiveUp: boolean;
  /** The solution on the screen has earned no tick, because it was shown or came in a link. */
  readonly lacksTick: boolean;
  readonly step: PuzzleStep | null;
}

interface Surroundings {
  readonly isTicked: boolean;
  /** An embed has no list of puzzles, and may not replace its run. */
  readonly isEmbedded: boolean;
}

/** Everything that the bar says and offers. */
export function getPuzzleStatus(
  puzzle: OpenPuzzle,
  help: PuzzleHelp,
  { isTicked, isEmbedded }: Surroundings,
): PuzzleStatus {
  const verdict = getVerdict(puzzle, help);
  const isOver = verdict === 'solved' || verdict === 'impossible';
  const isInSeries = puzzle.id !== null && !isEmbedded;
  const hints = puzzle.challenge.hints ?? [];

  function getStep(): PuzzleStep | null {
    const hasShownOverlap = verdict === 'impossible' && Boolean(puzzle.ending?.sharedServer);
    if (verdict === 'solved' || hasShownOverlap) {
      const next = PUZZLES[PUZZLES.findIndex(({ id }) => id === puzzle.id) + 1];
      return isInSeries && next ? { kind: 'next', id: next.id } : null;
    }
    if (!isOver && help.hintCount < hints.length) return { kind: 'hint' };
    if (puzzle.faults.length === 0) return null;
    return { kind: puzzle.isImpossible ? 'whyNot' : 'solution' };
  }

  return {
    verdict,
    isOver,
    hint: isOver ? null : (hints[help.hintCount - 1] ?? null),
    mayGiveUp: puzzle.isImpossible && !isOver,
    lacksTick: verdict === 'solved' && isInSeries && !isTicked,
    step: getStep(),
  };
}

function getVerdict(puzzle: OpenPuzzle, help: PuzzleHelp): PuzzleStatus['verdict'] {
  if (puzzle.isSolved) return 'solved';
  if (isRevealed(puzzle, help)) return 'impossible';
  return puzzle.faultCount > 0 ? 'notSolved' : 'untried';
}
