import { useSyncExternalStore } from 'react';
import { parseSolvedIds, storedSolvedIds } from '../services/puzzles/solvedPuzzles.ts';

/**
 * Returns the ids of the solved puzzles, and re-renders when any browser tab changes them. Outside
 * a browser, the list is empty.
 */
export const useSolvedPuzzles = (): readonly string[] =>
  parseSolvedIds(useSyncExternalStore(storedSolvedIds.subscribe, storedSolvedIds.read, () => ''));
