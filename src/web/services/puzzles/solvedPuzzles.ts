import { PUZZLES, type Puzzle } from '#engine/scenario/course/puzzles';
import { createStoredText } from '../storage.ts';

export const storedSolvedIds = createStoredText('puzzles');

export const parseSolvedIds = (text: string): readonly string[] => text.split(' ').filter(Boolean);

const save = (ids: readonly string[]): void => storedSolvedIds.write(ids.join(' '));

export function markSolved(id: string): void {
  const solved = parseSolvedIds(storedSolvedIds.read());
  if (!solved.includes(id)) save([...solved, id]);
}

/**
 * Returns the first built-in puzzle that the user has not solved. Once all are solved, it returns
 * the first puzzle again.
 */
export const findFirstUnsolvedPuzzle = (solved = parseSolvedIds(storedSolvedIds.read())): Puzzle =>
  PUZZLES.find(({ id }) => !solved.includes(id)) ?? (PUZZLES[0] as Puzzle);

export const forgetSolvedPuzzles = (): void => save([]);
