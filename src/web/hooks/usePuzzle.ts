import { useStore } from 'zustand';
import type { OpenPuzzle } from '../services/puzzles/openPuzzle.ts';
import { useSessionPart } from './useSession.ts';

/** The puzzle that is being played; null in an ordinary run. */
export const usePuzzle = (): OpenPuzzle | null =>
  useStore(useSessionPart('puzzleGame').store, ({ puzzle }) => puzzle);
