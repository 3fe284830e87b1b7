import { PUZZLES, type Puzzle } from '#engine/scenario/course/puzzles';
import { useSessionPart } from './useSession.ts';
import { useSolvedPuzzles } from './useSolvedPuzzles.ts';

export interface ListedPuzzle extends Puzzle {
  /** The puzzle's position in the list, starting at 1. */
  readonly number: number;
  readonly title: string;
  readonly isSolved: boolean;
}

export function usePuzzleList(): readonly ListedPuzzle[] {
  const { catalogue } = useSessionPart('scenarios');
  const solved = useSolvedPuzzles();
  return PUZZLES.map((puzzle, index) => ({
    ...puzzle,
    number: index + 1,
    title: catalogue.find(({ id }) => id === puzzle.id)?.title ?? `Puzzle ${index + 1}`,
    isSolved: solved.includes(puzzle.id),
  }));
}
