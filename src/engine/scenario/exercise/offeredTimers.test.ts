import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getBundledExercises } from '#testing/engine/scenario/bundledExercises.testkit';
import { toScenario, withChallenge } from '#testing/engine/scenario/exercises.testkit';
import { decodeScenario } from '../format/decode.ts';
import { encodeScenario } from '../format/encode.ts';
import { createRun } from '../run.ts';
import { judgeAttempt } from './attempt.ts';
import { createExercise, playSteps } from './exercise.ts';
import { toHomework } from './homework.ts';
import { getOfferedTimers } from './offeredTimers.ts';

const FILE = JSON.parse(
  readFileSync('public/scenarios/course/05-replicated-log-exercise.json', 'utf8'),
);

function getLabels(scenario) {
  const { challenge, start } = createExercise(createRun(scenario));
  return getOfferedTimers(challenge, start).map(({ label }) => label);
}

test('only the listed timers are offered, while their condition holds, also in homework', () => {
  const homework = JSON.parse(encodeScenario(toHomework(toScenario(FILE))));
  expect(homework.challenge.timers).toEqual(FILE.challenge.timers);
  expect(getLabels(toScenario(homework))).toEqual(['S1 retries with a higher ballot']);
  expect(getLabels(toScenario(withChallenge(FILE, { timers: undefined })))).toHaveLength(7);
});

test('an attempt that fires a timer without a button is still solved', () => {
  const solution = [{ fire: { peer: 'C1', timer: 'clerkRetry' } }, ...FILE.challenge.solution];
  const exercise = createExercise(createRun(toScenario(withChallenge(FILE, { solution }))));
  const { events } = playSteps(exercise, exercise.challenge.solution);
  expect(judgeAttempt(exercise, events)).toEqual({
    actions: 8,
    hasReachedGoal: true,
    forbidden: null,
  });
});

test.each([
  [{ timers: [{ peer: 'S9', timer: 'poll', label: 'a' }] }, '/challenge/timers/0/peer'],
  [
    { timers: [{ peer: 'S1', timer: 'poll', label: 'a', when: { safe: true } }] },
    '/challenge/timers/0/when',
  ],
  [{ allow: ['deliver'] }, '/challenge/timers'],
])('%j is refused', (change, pointer) => {
  expect(decodeScenario(JSON.stringify(withChallenge(FILE, change)))).toMatchObject({ pointer });
});

test.each(getBundledExercises().filter(([, { challenge }]) => challenge?.allow.includes('fire')))(
  '%s names its timers',
  (_, { challenge }) => expect(challenge.timers.length).toBeGreaterThan(0),
);
