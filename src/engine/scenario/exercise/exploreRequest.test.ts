import { describe, expect, test } from 'vitest';
import { MANUAL_EXERCISE, toScenario } from '#testing/engine/scenario/exercises.testkit';
import { startExploration } from '../explore/exploration.ts';
import { createRun } from '../run.ts';
import { judgeAttempt } from './attempt.ts';
import { createExercise } from './exercise.ts';
import { createExploreRequest } from './exploreRequest.ts';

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

describe.each([
  { all: ['apple', 'pear'].map((value) => ({ chosen: { slot: 0, value } })) },
  { violated: 'SD-agreement' },
  { safe: false },
])('%j', (goal) => {
  test('is unreachable in correct Paxos', { tags: ['slow'] }, () => {
    expect(explore(goal, []).verdict).toBe('exhausted');
  });

  test('is reachable with a bug', () => {
    const { exercise, run } = explore(goal, ['keep-own-value']);
    expect(judgeAttempt(exercise, run).hasReachedGoal).toBe(true);
  });
});
