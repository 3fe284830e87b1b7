import { hasLibraryControls } from '#engine/scenario/runKinds';
import { usePuzzle } from './usePuzzle';
import { useSession } from './useSession';

/** Whether to offer the Paxos library's calls. A puzzle does not, because a call is none of its moves. */
export function useHasLibraryControls(): boolean {
  const isInPuzzle = usePuzzle() !== null;
  return useSession(({ scenario }) => hasLibraryControls(scenario)) && !isInPuzzle;
}
