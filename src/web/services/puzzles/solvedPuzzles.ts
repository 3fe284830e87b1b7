import { useSyncExternalStore } from 'react';
import { PUZZLES, type Puzzle } from '#engine/scenario/course/puzzles';
import { createStoredText } from '../storage';

const stored = createStoredText('puzzles');

const parse = (text: string): readonly string[] => text.split(' ').filter(Boolean);

const save = (ids: readonly string[]): void => stored.write(ids.join(' '));

export function markSolved(id: string): void {
  const solved = parse(stored.read());
  if (!solved.includes(id)) save([...solved, id]);
}

/** Once all are solved, the series begins again. */
export const findFirstUnsolvedPuzzle = (solved = parse(stored.read())): Puzzle =>
  PUZZLES.find(({ id }) => !solved.includes(id)) ?? (PUZZLES[0] as Puzzle);

export const forgetSolvedPuzzles = (): void => save([]);

/** Their ids. It follows this tab and the others. Outside a browser there are none. */
export const useSolvedPuzzles = (): readonly string[] =>
  parse(useSyncExternalStore(stored.subscribe, stored.read, () => ''));
