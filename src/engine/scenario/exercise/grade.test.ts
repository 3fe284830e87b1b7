import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  AUTO_EXERCISE,
  MANUAL_EXERCISE,
  toScenario,
  withChallenge,
} from '#testing/engine/scenario/exercises.testkit';
import { collectDeviations } from '#testing/engine/scenario/interactiveRuns.testkit';
import { createRun } from '../run.ts';
import { decodeRunLink } from '../sharing/link/codec.ts';
import { encodeSharedRun } from '../sharing/link/sharedRun.ts';
import { replayRunPath } from '../sharing/replay.ts';
import { createExercise, playSteps } from './exercise.ts';
import { gradeSubmission } from './grade.ts';
import { encodeHomeworkLink, recordAttempt, truncatePath } from './homework.ts';

const exerciseOf = (file) => createExercise(createRun(toScenario(file)));
const manual = exerciseOf(MANUAL_EXERCISE);
const auto = exerciseOf(AUTO_EXERCISE);
const { solution } = MANUAL_EXERCISE.challenge;

const fileWith = (file, steps, changes = {}) =>
  JSON.stringify({ ...file, script: [...file.script, ...steps], ...changes });

function solutionPath(exercise) {
  const events = [...exercise.setup, ...playSteps(exercise, exercise.challenge.solution).events];
  return { deviations: collectDeviations(exercise.run, events), length: events.length };
}

const toUrl = ({ text }) => `https://example.edu/paxos/#view=stage&run=${text}`;

/** A link as a student could forge it, without the page's checks. */
const forge = async ({ run }, path, changes = {}) =>
  toUrl(
    encodeSharedRun(
      {
        scenario: run.scenario,
        origin: null,
        path,
        cursor: 0,
        snapshot: run.initial,
        selection: null,
        ...changes,
      },
      v.null(),
    ),
  );

const notSolved = (text) => ({ verdict: 'not solved', message: expect.stringContaining(text) });
const invalid = (text) => ({ verdict: 'invalid', message: expect.stringContaining(text) });

describe.each([
  ['manual', manual],
  ['automatic', auto],
])('with %s delivery', (_, exercise) => {
  const { scenario } = exercise.run;
  const { par } = exercise.challenge;
  const path = solutionPath(exercise);

  test('the link and the file of a solved attempt are solved', async () => {
    const solved = { verdict: 'solved', actions: par, par };
    const link = toUrl(encodeHomeworkLink(scenario, path));
    expect(gradeSubmission(exercise, link)).toEqual(solved);
    expect(gradeSubmission(exercise, recordAttempt(scenario, path).text)).toEqual(solved);
  });

  test('the homework link itself is not solved', async () => {
    const link = encodeHomeworkLink(scenario, truncatePath(path, exercise.setup.length));
    expect(gradeSubmission(exercise, toUrl(link))).toEqual(
      notSolved('the homework link, not an attempt'),
    );
  });
});

test('homework contains no solution, decoys or notes', async () => {
  const script = [{ note: 'secret' }, { say: { text: 'Go.', notes: 'secret' } }];
  const scenario = toScenario({ ...MANUAL_EXERCISE, script });
  const { text } = encodeHomeworkLink(scenario, { deviations: [], length: 0 });
  const { source } = decodeRunLink(text, v.null()).link;
  expect(Object.keys(source.scenario.challenge)).toEqual([
    'goal',
    'allow',
    'par',
    'hints',
    'after',
  ]);
  expect(JSON.stringify(source)).not.toContain('secret');
});

test('a recording is still an exercise only if it ends where the script does', () => {
  const { run, setup } = manual;
  const path = solutionPath(manual);
  const challengeAt = (length) =>
    recordAttempt(run.scenario, truncatePath(path, length)).scenario.challenge;
  expect(challengeAt(setup.length).goal).toEqual(manual.challenge.goal);
  expect(challengeAt(setup.length - 1)).toBeUndefined();
  expect(challengeAt(setup.length + 1)).toBeUndefined();
});

describe('a submitted file', () => {
  const grade = (steps, changes) =>
    gradeSubmission(manual, fileWith(MANUAL_EXERCISE, steps, changes));
  const cluster = (changes) => ({ cluster: { ...MANUAL_EXERCISE.cluster, ...changes } });

  test('may take another route than the solution, and go on after the goal', async () => {
    const viaS3 = JSON.parse(JSON.stringify(solution).replaceAll('S2', 'S3'));
    const steps = [{ kill: 'S2' }, ...viaS3, { kill: 'S1' }];
    expect(await grade(steps)).toEqual({ verdict: 'solved', actions: 4, par: 3 });
  });

  test.each([
    ['cluster.peers', solution, cluster({ peers: 4 })],
    ['cluster.seed', solution, cluster({ seed: 2 })],
    ['cluster.broken', [], cluster({ broken: ['small-quorum'] })],
    ['cluster.delivery', [{ run: 500 }], cluster({ delivery: 'auto' })],
    ['event 1 differs', [], { script: [{ start: { peer: 'S2', seq: 0, value: 'apple' } }] }],
    ['ends before the exercise starts', [], { script: [] }],
    ['"broken" is not allowed', [{ broken: ['small-quorum'] }, ...solution], {}],
    ['"start" is not allowed', [{ start: { peer: 'S3', seq: 0, value: 'apple' } }], {}],
    ['"heal" is not allowed', [...solution, { heal: true }], {}],
    ['a disk cannot be lost', [{ kill: { peer: 'S3', storage: 'lost' } }, ...solution], {}],
    ['time cannot pass', [{ run: 5000 }, ...solution], {}],
  ])('is not solved: %s', async (message, steps, changes) => {
    expect(await grade(steps, changes)).toEqual(notSolved(message));
  });

  test('cannot change the goal, the allowed actions or par', async () => {
    const easy = withChallenge(MANUAL_EXERCISE, { goal: { safe: true }, allow: ['heal'], par: 9 });
    const { challenge } = easy;
    expect(await grade(solution.slice(0, 1), { challenge })).toEqual(
      notSolved('goal is not reached'),
    );
    expect(await grade([{ heal: true }], { challenge })).toEqual(notSolved('not allowed'));
    expect(await grade(solution, { challenge })).toEqual({ verdict: 'solved', actions: 3, par: 3 });
  });

  test('is not solved by the solution that it still contains', async () => {
    expect(await grade([])).toEqual(notSolved('the exercise as it starts, not an attempt'));
  });

  test('is invalid if it is not a scenario', async () => {
    expect(await grade([{ kill: 'S9' }])).toEqual(invalid('/script/3/kill'));
    const cutOff = `Ada\n${fileWith(MANUAL_EXERCISE, solution).slice(0, -9)}`;
    expect(gradeSubmission(manual, cutOff)).toEqual(invalid('(line 2, '));
    expect(gradeSubmission(manual, 'I solved it.')).toEqual(invalid('expected a recording'));
  });
});

describe('a submitted link', () => {
  const path = solutionPath(manual);
  const { scenario } = manual.run;
  const withAction = ({ setup }, happening, late = 0) => ({
    deviations: [{ eventIndex: setup.length, late, happening }],
    length: setup.length + 1,
  });

  test.each([
    (link) => `Ada Lovelace #42\r\n${link}\r\n`,
    (link) => `See <${link}>.`,
    (link) => `[${link}](${link})`,
    (link) => encodeURIComponent(link),
  ])('is found in a text (%#)', async (wrap) => {
    const { verdict } = gradeSubmission(manual, wrap(await forge(manual, path)));
    expect(verdict).toBe('solved');
  });

  test('may name a built-in scenario, if that is the exercise', async () => {
    const origin = { id: 'course/one', scenario };
    const grade = async (exercise, changes) =>
      gradeSubmission(exercise, await forge(manual, path, { origin, ...changes }));
    expect((await grade(manual)).verdict).toBe('solved');
    expect(await grade(auto)).toEqual(notSolved('differs from this exercise'));
    const reseeded = { ...scenario, cluster: { ...scenario.cluster, seed: 5 } };
    expect(await grade(manual, { scenario: reseeded })).toEqual(notSolved('cluster.seed'));
  });

  test('cannot hold messages back by skipping time', async () => {
    const link = await forge(auto, withAction(auto, { type: 'wait' }, 1_000_000));
    expect(gradeSubmission(auto, link)).toEqual(notSolved('time cannot skip'));
  });

  test('cannot deliver out of turn unless that is allowed', async () => {
    const link = await forge(auto, withAction(auto, { type: 'deliver', wire: 1 }));
    expect(gradeSubmission(auto, link)).toEqual(notSolved('"deliver" is not allowed'));
  });

  test('is invalid if it is damaged, impossible, too long or one of several', async () => {
    const link = await forge(manual, path);
    const impossible = await forge(manual, withAction(manual, { type: 'deliver', wire: 99 }));
    const long = await forge(auto, { deviations: [], length: 1_000_000 });
    expect(gradeSubmission(manual, link.slice(0, -9))).toEqual(invalid('cut off'));
    expect(gradeSubmission(manual, impossible)).toEqual(invalid('event 2 cannot'));
    expect(gradeSubmission(auto, long)).toEqual(invalid('at most 50000 events'));
    expect(gradeSubmission(manual, `${link} ${long}`)).toEqual(invalid('found several'));
  });
});

test('a link that names the exercise is still graded after its captions are reworded', async () => {
  const path = solutionPath(manual);
  const end = [...replayRunPath(manual.run, path)].at(-1).after;
  const origin = { id: 'course/an-exercise', scenario: manual.run.scenario };
  const link = await forge(manual, path, { origin, cursor: path.length, snapshot: end });
  const script = MANUAL_EXERCISE.script.map((step) =>
    'say' in step ? { say: 'Reworded.' } : step,
  );
  expect(script).not.toEqual(MANUAL_EXERCISE.script);
  const reworded = exerciseOf({ ...MANUAL_EXERCISE, script });
  const rewound = await forge(manual, path, { origin, cursor: 0, snapshot: manual.run.initial });
  for (const one of [link, rewound]) {
    expect(gradeSubmission(reworded, one).verdict).toBe('solved');
    expect(gradeSubmission(auto, one).verdict).toBe('not solved');
  }
});
