import { PUZZLES } from '#engine/scenario/course/puzzles';
import type { OpenPuzzle } from './openPuzzle.ts';
import { isRevealed, type PuzzleHelp } from './puzzleHelp.ts';

/**
 * What the last button in the puzzle's bar does: show a hint, show a solution, explain why there is
 * none, or open the next puzzle.
 */
export type PuzzleStep =
  | { readonly kind: 'hint' | 'solution' | 'whyNot' }
  | { readonly kind: 'next'; readonly id: string };

export interface PuzzleStatus {
  readonly verdict: 'untried' | 'notSolved' | 'solved' | 'impossible';
  /** Whether the puzzle is solved, or has been revealed to have no solution. */
  readonly isOver: boolean;
  readonly hint: string | null;
  readonly mayGiveUp: boolean;
  /**
   * Whether the run on screen solves the puzzle without the puzzle being marked as solved, because
   * the solution was shown to the player or came from a link.
   */
  readonly lacksTick: boolean;
  readonly step: PuzzleStep | null;
}

interface Surroundings {
  readonly isTicked: boolean;
  /**
   * Whether the puzzle is embedded in another page. An embed has no list of puzzles, and must not
   * open another run.
   */
  readonly isEmbedded: boolean;
}

/**
 * Returns what the puzzle's status bar shows: the verdict, the current hint and the available
 * buttons.
 */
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
