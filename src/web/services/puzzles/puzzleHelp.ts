import type { OpenPuzzle } from './openPuzzle.ts';

/**
 * The hints that the player has asked for in a puzzle, and what they have tried. It survives
 * *Present* and a visit to the lesson, but not a reload.
 */
export interface PuzzleHelp {
  readonly hintCount: number;
  readonly hasGivenUp: boolean;
  /** The distinct sets of faults that the player has tried, each serialized as JSON. */
  readonly tries: readonly string[];
}

export const NO_HELP: PuzzleHelp = { hintCount: 0, hasGivenUp: false, tries: [] };

/**
 * After the player has tried this many different sets of faults, a puzzle that has no solution
 * reveals that fact without being asked.
 */
const MAX_TRIES = 6;

export const isRevealed = ({ isImpossible }: OpenPuzzle, help: PuzzleHelp): boolean =>
  isImpossible && (help.hasGivenUp || help.tries.length >= MAX_TRIES);
