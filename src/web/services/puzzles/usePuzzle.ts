import { useStore } from 'zustand';
import { useSessionPart } from '../hooks/useSession';
import type { OpenPuzzle } from './openPuzzle';

/** The puzzle that is being played; null in an ordinary run. */
export const usePuzzle = (): OpenPuzzle | null =>
  useStore(useSessionPart('puzzleGame').store, ({ puzzle }) => puzzle);
