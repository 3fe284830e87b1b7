import { useEffect } from 'react';
import { createKeptState } from '../hooks/createKeptState';
import { useSession } from '../hooks/useSession';
import type { OpenPuzzle } from './openPuzzle';

/** How much the player has been told. It lasts until another puzzle is opened, also across Present. */
interface PuzzleHelp {
  readonly hintCount: number;
  /** The page has said that the puzzle has no solution. */
  readonly isRevealed: boolean;
}

/** After this many moves, a puzzle without a solution says so by itself. */
const MAX_TRIES = 6;

const useHelpState = createKeptState<PuzzleHelp>({ hintCount: 0, isRevealed: false });

export function usePuzzleHelp({ challenge }: OpenPuzzle) {
  const scenario = useSession((state) => state.scenario);
  const [help, update] = useHelpState(scenario);
  const hasTriedEnough = useSession(({ undoable }) => undoable >= MAX_TRIES);
  const isDue = challenge.par === undefined && hasTriedEnough && !help.isRevealed;
  useEffect(() => {
    if (isDue) update({ isRevealed: true });
  });
  return {
    ...help,
    showHint: (): void => update({ hintCount: help.hintCount + 1 }),
    reveal: (): void => update({ isRevealed: true }),
  };
}
