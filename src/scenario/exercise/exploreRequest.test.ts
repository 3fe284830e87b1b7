import { expect, test } from 'vitest';
import { startExploration } from '../explore/exploration';
import { createRun } from '../run';
import { judgeAttempt } from './attempt';
import { createExercise } from './exercise';
import { MANUAL_EXERCISE, toScenario } from './exercises.testkit';
import { createExploreRequest } from './exploreRequest';

function explore(goal, broken) {
  const scenario = toScenario({
    ...MANUAL_EXERCISE,
    cluster: { ...MANUAL_EXERCISE.cluster, broken },
    script: [...MANUAL_EXERCISE.script, { start: { peer: 'S3', seq: 0, value: 'pear' } }],
    challenge: { goal, allow: ['deliver'], explore: true },
  });
  const exercise = createExercise(createRun(scenario));
  const search = startExploration(createExploreRequest(exercise), () => 0, {
    count: 0,
    length: 0,
    seconds: 0,
  });
  search.run({ ms: Number.POSITIVE_INFINITY });
  return { exercise, ...search.result };
}

test.each([
  { all: ['apple', 'pear'].map((value) => ({ chosen: { slot: 0, value } })) },
  { violated: 'SD-agreement' },
  { safe: false },
])('%j is unreachable in correct Paxos, and reachable with a bug', (goal) => {
  expect(explore(goal, []).verdict).toBe('exhausted');
  const { exercise, run } = explore(goal, ['keep-own-value']);
  expect(judgeAttempt(exercise, run).hasReachedGoal).toBe(true);
});
