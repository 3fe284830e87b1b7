import { hasLibraryControls } from '#engine/scenario/runKinds';
import { usePuzzle } from './usePuzzle.ts';
import { useSession } from './useSession.ts';

/** Whether to offer the Paxos library's calls. A puzzle does not, because a call is none of its moves. */
export function useHasLibraryControls(): boolean {
  const isInPuzzle = usePuzzle() !== null;
  return useSession(({ scenario }) => hasLibraryControls(scenario)) && !isInPuzzle;
}
