import { expect, test } from 'vitest';
import { getBundledExercises } from '#testing/engine/scenario/bundledExercises.testkit';
import { startExploration } from '../explore/exploration.ts';
import { createRun, findScenarioError } from '../run.ts';
import { createExercise } from './exercise.ts';
import { createExploreRequest } from './exploreRequest.ts';
import { findExerciseFlaw } from './findExerciseFlaw.ts';

const exercises = getBundledExercises();

test.each(exercises)('%s is a sound and complete exercise', (_, scenario) => {
  expect(findScenarioError(scenario)).toBeNull();
  expect(findExerciseFlaw(scenario)).toBeNull();
  const { hints, after, explore, solution, par } = scenario.challenge;
  expect(hints).toHaveLength(3);
  expect(after).toMatch(/\w/);
  expect(explore || (solution.length > 0 && par > 0)).toBe(true);
  const shown = scenario.script.filter(({ verb }) => verb !== 'note' && verb !== 'expect');
  expect(shown.at(-1).verb, 'the script ends with the task').toBe('say');
});

test.each(exercises.filter(([, { challenge }]) => challenge?.explore))(
  'Explore answers %s with a complete search',
  { tags: ['slow'] },
  (_, scenario) => {
    const request = createExploreRequest(createExercise(createRun(scenario)));
    const search = startExploration(request, () => 0);
    search.run({ ms: Number.POSITIVE_INFINITY });
    expect(search.result.verdict).toBe('exhausted');
  },
);
