import { describe, expect, test } from 'vitest';
import {
  AUTO_EXERCISE,
  MANUAL_EXERCISE,
  toScenario,
  withChallenge,
} from '#testing/engine/scenario/exercises.testkit';
import { encodeScenario } from '../format/encode.ts';
import { formatParseError } from '../format/parseError.ts';
import { findScenarioError } from '../run.ts';
import { digestScenario } from '../sharing/digests.ts';
import { findExerciseFlaw } from './findExerciseFlaw.ts';

const manual = (changes: object) => toScenario(withChallenge(MANUAL_EXERCISE, changes));
const auto = (changes: object) => toScenario(withChallenge(AUTO_EXERCISE, changes));
const { solution } = MANUAL_EXERCISE.challenge;

describe('the format', () => {
  test('encoding keeps the challenge, and the digest ignores it', () => {
    const scenario = manual({});
    expect(toScenario(JSON.parse(encodeScenario(scenario)))).toEqual(scenario);
    const plain = toScenario({ ...MANUAL_EXERCISE, challenge: undefined });
    expect(digestScenario(scenario)).toBe(digestScenario(plain));
  });

  test.each([
    [{ goal: undefined }, '/challenge: missing "goal"'],
    [{ goal: { leader: 'S4' } }, '/challenge/goal/leader: the cluster has no S4'],
    [{ allow: ['say'] }, '/challenge/allow/0: expected an action'],
    [{ hint: [] }, 'did you mean "hints"'],
    [{ solution: [{ kill: 'S7' }] }, '/challenge/solution/0/kill: the cluster has no S7'],
    [{ decoys: [{ kill: 'S1' }] }, '/challenge/decoys/0: expected a list of steps'],
    [
      { explore: true, solution: undefined, par: undefined, goal: { not: { safe: true } } },
      '/challenge/goal: with "explore", expected',
    ],
    [{ explore: true }, '/challenge/solution: an exercise with "explore" has no solution'],
    [
      { solution: [{ repeat: { times: 1001, as: 'i', script: [{ heal: true }] } }] },
      '/challenge/solution: expected at most 1000 steps',
    ],
  ])('rejects %j', (changes, message) => {
    expect(() => manual(changes)).toThrow(message);
  });

  test.each([
    [{ goal: { not: { violated: 'agreemnt' } } }, '/challenge/goal'],
    [{ allow: ['drop', 'propose'] }, '/challenge/allow/1'],
    [{ decoys: [[], [{ broken: ['unknown'] }]] }, '/challenge/decoys/1/0'],
  ])('%j cannot run', (changes, pointer) => {
    expect(findScenarioError(manual(changes))?.pointer).toBe(pointer);
  });
});

describe('an exercise', () => {
  test.each([
    ['with manual delivery', manual({})],
    ['with automatic delivery', auto({})],
    ['without a solution', manual({ solution: undefined })],
    ['whose solution waits', auto({ solution: [{ run: 1 }, { kill: 'S3' }, { run: 50 }] })],
    ['that counts messages', manual({ goal: { sent: { kind: 'accepted', atLeast: 1 } } })],
  ])('%s is sound', (_, scenario) => {
    expect(findExerciseFlaw(scenario)).toBeNull();
  });

  test.each([
    ['the solution does not reach the goal', manual({ solution: solution.slice(0, 2) })],
    [
      'the solution does not reach the goal',
      manual({ goal: { chosen: { slot: 0, value: null } } }),
    ],
    ['par is 4, but the solution reaches the goal with 3', manual({ par: 4 })],
    ['"deliver" is not allowed, only "drop"', manual({ allow: ['drop'] })],
    ['/challenge/solution: step 1: no message', manual({ solution: [solution[0], solution[2]] })],
    ['time cannot pass', manual({ solution: [{ run: 500 }, ...solution] })],
    ['a disk cannot be lost', auto({ solution: [{ kill: { peer: 'S3', storage: 'lost' } }] })],
    ['/challenge/decoys/0: the decoy reaches the goal', auto({ decoys: [[{ kill: 'S3' }]] })],
    ['reached by doing nothing', auto({ goal: { chosen: { slot: 0 } } })],
    ['reached by doing nothing', manual({ goal: { safe: true } })],
  ])('is flawed: %s', (message, scenario) => {
    expect(formatParseError(findExerciseFlaw(scenario))).toContain(message);
  });
});
