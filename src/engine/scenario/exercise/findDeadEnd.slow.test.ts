import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { getManualEventTime } from '#simulator/manualEventTime';
import { getBundledExercises } from '#testing/engine/scenario/bundledExercises.testkit';
import { toScenario, withChallenge } from '#testing/engine/scenario/exercises.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { startExploration } from '../explore/exploration.ts';
import { createRun } from '../run.ts';
import { createExercise, playSteps } from './exercise.ts';
import { createExploreRequest } from './exploreRequest.ts';
import { findDeadEnd } from './findDeadEnd.ts';
import { getOfferedTimers } from './offeredTimers.ts';

const judge = (exercise, snapshots) =>
  findDeadEnd(exercise, snapshots.length - 1, (count) => snapshots[count], 'slot');

/** The dead end, if any, at the start and after each event of the solution. */
function getDeadEnds(scenario, steps = scenario.challenge.solution ?? []) {
  const exercise = createExercise(createRun(scenario));
  const { events, failure } = playSteps(exercise, steps);
  expect(failure).toBeNull();
  const snapshots = [exercise.start];
  for (const event of events) snapshots.push(exercise.run.step(snapshots.at(-1), event).state);
  return snapshots.map((_, i) => judge(exercise, snapshots.slice(0, i + 1)));
}

const readCourseFile = (name: string) =>
  JSON.parse(readFileSync(`public/scenarios/course/${name}-exercise.json`, 'utf8'));

const CHOOSE_BOB = [
  { deliver: { kind: 'prepare', from: 'S3', to: 'S2' } },
  { deliver: { kind: 'promise', from: 'S2', to: 'S3' } },
  { deliver: { kind: 'accept', from: 'S3', to: 'S2' } },
];
/** With retries, only a choice can lose it. */
const LESSON = withChallenge(readCourseFile('01-why-consensus'), {
  solution: CHOOSE_BOB,
  par: 3,
  allow: ['deliver', 'fire'],
});
const ANN = { chosen: { slot: 0, value: 'Ann' } };
const BOB = { chosen: { slot: 0, value: 'Bob' } };
const endsDead = (file: object, steps = toScenario(LESSON).challenge.solution): boolean =>
  getDeadEnds(toScenario(file), steps).at(-1) !== null;

test('with retries, the first exercise is lost only at the event that chooses Bob', () => {
  const reasons = getDeadEnds(toScenario(LESSON)).map((end) => end?.reason ?? null);
  expect(reasons).toEqual([null, null, null, 'Bob is chosen, so Ann can never be.']);
});

/** "deliver prepare S1 S2", with an optional slot, or "fire S1 poll". */
function toStep(text: string): object {
  const [verb, kind, from, to, seq] = text.split(' ');
  if (verb === 'kill') return { kill: kind };
  if (verb === 'fire') return { fire: { peer: kind, timer: from } };
  return { [verb]: { kind, from, to, ...(seq && { seq: Number(seq) }) } };
}

test.each([
  ['01-why-consensus', 'deliver prepare S3 S2', 0, 'S1 cannot decide Ann.'],
  ['01-why-consensus', 'deliver prepare S1 S2, drop promise S2 S1', 1, 'S1 cannot decide Ann.'],
  [
    '01-why-consensus',
    'deliver prepare S3 S2, deliver promise S2 S3, deliver accept S3 S2',
    0,
    'Bob is chosen',
  ],
  ['02-two-phases', 'deliver prepare S3 S2', 0, 'apple cannot be chosen.'],
  ['03-highest-ballot', 'deliver prepare S3 S2', 0, 'banana cannot be chosen.'],
  ['03-highest-ballot', 'kill S1, kill S3', 1, 'banana cannot be chosen.'],
  ['04-dueling-proposers', 'deliver accept S3 S2', 0, 'banana is chosen'],
  ['05-replicated-log', 'deliver accept S2 S3', 0, 'k+=b is chosen in slot 0'],
  ['06-holes', 'deliver accept S1 S2', 0, 'k+=a is chosen, so no-op can never be.'],
  ['06-holes', 'fire S3 poll, drop prepare S3 S2', 1, 'no-op cannot be chosen.'],
  ['07-at-most-once', 'deliver request C2 S1', 0, 'C2 cannot get new'],
  [
    '07-at-most-once',
    'deliver request C2 S1, deliver reply S1 C2',
    0,
    'C2 has read old, but the task needs new.',
  ],
  [
    '08-garbage-collection',
    'deliver prepare S1 S2, deliver promise S2 S1',
    1,
    'S1 has heard that every server has reached Done 0, so it has forgotten slot 0. The task needs it kept.',
  ],
  ['08-garbage-collection', 'drop prepare S1 S3', 0, 'the task cannot be done in full.'],
  ['09-stable-leader', 'deliver request C2 S3', 0, 'k cannot become X at S3.'],
  ['09-stable-leader', 'deliver p2a S1 S2', 0, 'k=W is chosen in slot 1'],
  ['10-takeover', 'deliver p2a S1 S2 2', 0, 'S3 cannot propose no-op in slot 2.'],
  ['11-late-rejections', 'drop p1a S4 S1', 0, 'S4 cannot decide X in slot 1.'],
  ['13-pmmc', 'drop p2a S1 S3', 0, 'S5 cannot accept Y in slot 3.'],
  ['14-neighbours', 'drop prepare S3 S2', 0, 'S3 cannot decide abort.'],
])('%s is lost by: %s', (name, moves, goodEvents, reason) => {
  const file = withChallenge(readCourseFile(name), { solution: moves.split(', ').map(toStep) });
  expect(getDeadEnds(toScenario(file)).at(-1)).toMatchObject({
    goodEvents,
    reason: expect.stringContaining(reason),
  });
});

test.each([
  ['01-why-consensus', 'drop prepare S1 S2', true],
  ['01-why-consensus', 'deliver prepare S1 S2, drop promise S2 S1', true],
  ['02-two-phases', 'drop prepare S1 S2', true],
  ['07-at-most-once', 'drop request C2 S1', true],
  ['09-stable-leader', 'drop request C2 S3', true],
  ['13-pmmc', 'drop p2a S1 S3', true],
  ['14-neighbours', 'drop prepare S3 S2', true],
  // No retry takes back a vote, and this cluster sends a decision only once.
  ['10-takeover', 'deliver p2a S1 S2 2', false],
  [
    '08-garbage-collection',
    'deliver prepare S1 S3, deliver promise S3 S1, deliver accept S1 S3, deliver accepted S3 S1, drop decided S1 S2',
    false,
  ],
])('in %s, after "%s", only the exercise forbids the retry: %s', (name, moves, isRetryWithheld) => {
  const file = withChallenge(readCourseFile(name), { solution: moves.split(', ').map(toStep) });
  expect(getDeadEnds(toScenario(file)).at(-1)).toMatchObject({
    isRetryWithheld,
    reason: expect.stringContaining('that this exercise offers'),
  });
});

test('a store can still get its value from a later put', () => {
  const goal = { kv: { peer: 'S3', key: 'k', value: 'X' } };
  const solution = [toStep('deliver p2a S1 S2')];
  const file = withChallenge(readCourseFile('09-stable-leader'), { goal, solution });
  expect(getDeadEnds(toScenario(file)).at(-1)).toBeNull();
});

test.each([
  [{ all: [BOB, ANN] }, true],
  [{ any: [ANN, BOB] }, false],
  [{ any: [ANN, { chosen: { slot: 0, value: 'Cy' } }] }, true],
  [{ not: ANN }, false],
  [{ chosen: { slot: 1, value: 'Ann' } }, false],
  [{ decided: { seq: 0, peers: 2, value: 'Ann' } }, true],
  [{ decided: { seq: 0, peers: 0, value: 'Ann' } }, false],
])('with Bob chosen, the goal %j is lost: %s', (goal, isLost) => {
  expect(endsDead(withChallenge(LESSON, { goal }))).toBe(isLost);
});

test.each([
  ['a bug', { ...LESSON, cluster: { ...LESSON.cluster, broken: ['amnesia-vote'] } }],
  ['volatile storage', { ...LESSON, cluster: { ...LESSON.cluster, storage: 'volatile' } }],
  ['bugs allowed', withChallenge(LESSON, { allow: ['deliver', 'broken'] })],
  [
    'a question for Explore',
    withChallenge(LESSON, { explore: true, solution: undefined, par: undefined }),
  ],
])('no dead end is claimed with %s', (_, file) => {
  expect(endsDead(file)).toBe(false);
});

test('no dead end is claimed if the goal was lost from the start', () => {
  const lost = { ...LESSON, script: [...LESSON.script, ...CHOOSE_BOB] };
  const file = withChallenge(lost, { solution: [toStep('deliver prepare S1 S2')] });
  expect(endsDead(file, toScenario(file).challenge.solution)).toBe(false);
});

test.each(getBundledExercises())('no prefix of the solution of %s is a dead end', (_, scenario) => {
  expect(getDeadEnds(scenario).filter(Boolean)).toEqual([]);
});

/** Plays a random start of the solution, then random offered actions, until the run is won or ends. */
function playRandomly(exercise, seed: number) {
  const { run, challenge, start } = exercise;
  let state = seed * 7919;
  const below = (limit: number): number => {
    state = (state * 48271) % 2147483647;
    return state % limit;
  };
  const { events } = playSteps(exercise, challenge.solution);
  const snapshots = [start];
  for (const event of events.slice(0, below(events.length)))
    snapshots.push(run.step(snapshots.at(-1), event).state);
  while (snapshots.length < 25 && !run.isGoalReached(snapshots.at(-1))) {
    const last = snapshots.at(-1);
    const { wires, nodes } = last.world;
    const actions = [
      ...wires.map(({ id }) => [below(5) > 0 ? 'deliver' : 'drop', { wire: id }]),
      ...getOfferedTimers(challenge, last).map(({ node, name }) => ['fire', { node, timer: name }]),
      ...nodes.map(({ address, state }) => [state ? 'kill' : 'restart', { node: address }]),
    ].filter(([verb]) => challenge.allow.includes(verb));
    if (actions.length === 0) break;
    const [verb, target] = actions[below(actions.length)];
    const action = { type: verb === 'kill' ? 'crash' : verb, ...target };
    snapshots.push(run.step(last, { ...action, at: getManualEventTime(last.world, action) }).state);
  }
  return snapshots;
}

describe.each(
  sampleCases(getBundledExercises().filter(([, { challenge }]) => challenge?.solution)),
)('random play of %s', (_, scenario) => {
  let exercise = null;
  let won = [];
  let others = [];
  beforeAll(() => {
    exercise = createExercise(createRun(scenario));
    const plays = Array.from({ length: 150 }, (_, seed) => playRandomly(exercise, seed + 1));
    won = plays.filter((play) => exercise.run.isGoalReached(play.at(-1)));
    others = plays.filter((play) => !won.includes(play));
  });

  test('never wins after a dead end', () => {
    expect(won.length).toBeGreaterThan(0);
    for (const play of won.toSorted((a, b) => b.length - a.length).slice(0, 10))
      for (let length = 1; length <= play.length; length++)
        expect(judge(exercise, play.slice(0, length))).toBeNull();
  });

  if (scenario.challenge.allow.join() === 'deliver,drop')
    test('is lost exactly where Explore stops finding the goal', () => {
      const explore = (start) => {
        const search = startExploration(createExploreRequest({ ...exercise, start }), () => 0);
        search.run({ ms: Number.POSITIVE_INFINITY });
        return search.result.verdict;
      };
      expect(others.length).toBeGreaterThan(0);
      for (const play of others.slice(0, 8)) {
        const { goodEvents } = judge(exercise, play);
        expect(play.slice(goodEvents, goodEvents + 2).map(explore)).toEqual(['goal', 'exhausted']);
      }
    });
});
