import { useSyncExternalStore } from 'react';
import { parseSolvedIds, storedSolvedIds } from '../services/puzzles/solvedPuzzles.ts';

/** The ids of the solved puzzles, from this tab and the others. Outside a browser there are none. */
export const useSolvedPuzzles = (): readonly string[] =>
  parseSolvedIds(useSyncExternalStore(storedSolvedIds.subscribe, storedSolvedIds.read, () => ''));
