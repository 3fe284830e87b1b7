import type { Scenario } from '../format/index.ts';
import { createRun, type ScenarioError } from '../run.ts';
import { isPuzzle } from '../runKinds.ts';
import { getTimeBounds, searchPuzzle } from './searchPuzzle.ts';

export const SOLVED_WITHOUT_FAULT: ScenarioError = {
  pointer: '/challenge/checklist',
  reason: 'the puzzle is solved without a fault',
};

/**
 * Returns an error for a puzzle's author if the puzzle is solved without any fault. It does not
 * search for a solution. Returns null if the puzzle passes, or if the scenario is not a puzzle.
 */
export function findPuzzleFlaw(scenario: Scenario): ScenarioError | null {
  if (!isPuzzle(scenario)) return null;
  const run = createRun(scenario, { lenient: true });
  const [untouched] = searchPuzzle(run, 0, getTimeBounds(run));
  return untouched && run.isGoalReached(untouched.playToHorizon()) ? SOLVED_WITHOUT_FAULT : null;
}
