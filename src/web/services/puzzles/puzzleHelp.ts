import type { OpenPuzzle } from './openPuzzle.ts';

/** What the player has asked for and tried. It outlasts Present and a visit to the lesson, but not a reload. */
export interface PuzzleHelp {
  readonly hintCount: number;
  readonly hasGivenUp: boolean;
  /** The different sets of faults that the player's own moves have led to. */
  readonly tries: readonly string[];
}

export const NO_HELP: PuzzleHelp = { hintCount: 0, hasGivenUp: false, tries: [] };

/** After this many different tries, a puzzle without a solution says so by itself. */
const MAX_TRIES = 6;

export const isRevealed = ({ isImpossible }: OpenPuzzle, help: PuzzleHelp): boolean =>
  isImpossible && (help.hasGivenUp || help.tries.length >= MAX_TRIES);
