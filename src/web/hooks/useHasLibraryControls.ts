import { hasLibraryControls } from '#engine/scenario/runKinds';
import { usePuzzle } from './usePuzzle.ts';
import { useSession } from './useSession.ts';

/**
 * Whether to show the controls for calling the MIT lab's Paxos library directly. They are hidden in
 * a puzzle, where such a call is not an allowed move.
 */
export function useHasLibraryControls(): boolean {
  const isInPuzzle = usePuzzle() !== null;
  return useSession(({ scenario }) => hasLibraryControls(scenario)) && !isInPuzzle;
}
