import type { Scenario } from '../format/index.ts';
import { createRun, type ScenarioError } from '../run.ts';
import { isPuzzle } from '../runKinds.ts';
import { getTimeBounds, searchPuzzle } from './searchPuzzle.ts';

export const SOLVED_WITHOUT_FAULT: ScenarioError = {
  pointer: '/challenge/checklist',
  reason: 'the puzzle is solved without a fault',
};

/** Checks a puzzle for its author, without a search. Returns null if it is sound, or if there is none. */
export function findPuzzleFlaw(scenario: Scenario): ScenarioError | null {
  if (!isPuzzle(scenario)) return null;
  const run = createRun(scenario, { lenient: true });
  const [untouched] = searchPuzzle(run, 0, getTimeBounds(run));
  return untouched && run.isGoalReached(untouched.playToHorizon()) ? SOLVED_WITHOUT_FAULT : null;
}
