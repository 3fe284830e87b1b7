import type { Scenario, Step } from '../format/index.ts';
import { createRun, type ScenarioError } from '../run.ts';
import { type AttemptProgress, judgeAttempt } from './attempt.ts';
import { createExercise, type Exercise, findScriptFailure, playSteps } from './exercise.ts';

/**
 * Returns the first mistake that an author has made in an exercise's setup, solution or decoys
 * (tempting wrong solutions). Returns null if the exercise is sound, or if the scenario is not an
 * exercise.
 */
export function findExerciseFlaw(scenario: Scenario): ScenarioError | null {
  const exercise = scenario.challenge && createExercise(createRun(scenario));
  if (!exercise) return null;
  const decoyFlaws = (exercise.challenge.decoys ?? []).map((decoy, i) =>
    checkSteps(exercise, decoy, `/challenge/decoys/${i}`, ({ hasReachedGoal }) =>
      hasReachedGoal ? 'the decoy reaches the goal' : null,
    ),
  );
  return findSetupFlaw(exercise) ?? findSolutionFlaw(exercise) ?? decoyFlaws.find(Boolean) ?? null;
}

/**
 * Returns a flaw in an exercise that makes grading pointless: its script fails, or its goal is
 * reached by doing nothing. Returns null if there is none.
 */
export function findSetupFlaw(exercise: Exercise): ScenarioError | null {
  const { run, start } = exercise;
  const failure = findScriptFailure(run, start);
  if (failure)
    return { pointer: run.scenario.origin[failure.step] ?? '/script', reason: failure.message };
  return run.isGoalReached(start) || judgeAttempt(exercise, []).hasReachedGoal
    ? { pointer: '/challenge/goal', reason: 'the goal is reached by doing nothing' }
    : null;
}

function findSolutionFlaw(exercise: Exercise): ScenarioError | null {
  const { solution, par } = exercise.challenge;
  if (!solution) return null;
  return checkSteps(exercise, solution, '/challenge/solution', ({ hasReachedGoal, actions }) => {
    if (!hasReachedGoal) return 'the solution does not reach the goal';
    return par === undefined || actions === par
      ? null
      : `par is ${par}, but the solution reaches the goal with ${actions}`;
  });
}

function checkSteps(
  exercise: Exercise,
  steps: readonly Step[],
  pointer: string,
  findProblem: (progress: AttemptProgress) => string | null,
): ScenarioError | null {
  const { events, failure } = playSteps(exercise, steps);
  if (failure) return { pointer, reason: `step ${failure.step}: ${failure.message}` };
  const progress = judgeAttempt(exercise, events);
  const reason = progress.forbidden ?? findProblem(progress);
  return reason === null ? null : { pointer, reason };
}
