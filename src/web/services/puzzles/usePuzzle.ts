import { useStore } from 'zustand';
import { useSessionPart } from '../hooks/useSession';
import { getOpenPuzzle, type OpenPuzzle } from './openPuzzle';

/** The puzzle that is being played; null in an ordinary run. */
export function usePuzzle(): OpenPuzzle | null {
  const store = useSessionPart('store');
  const record = useSessionPart('record');
  const layout = useSessionPart('layout');
  const getPuzzle = (): OpenPuzzle | null => getOpenPuzzle({ store, record }, layout.getState());
  useStore(layout, getPuzzle);
  return useStore(store, getPuzzle);
}
