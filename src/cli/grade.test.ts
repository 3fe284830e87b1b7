import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runCliJson } from '#testing/cli/runCli.testkit';
import { MANUAL_EXERCISE, withChallenge } from '#testing/engine/scenario/exercises.testkit';
import {
  HOMEWORK_LINK,
  invalid,
  LINK,
  NO_ATTEMPT,
  RECORDING,
  SOLVED,
  writeFolder,
} from './submissions/submissions.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'grade-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name, content) {
  writeFileSync(join(folder, name), JSON.stringify(content));
  return join(folder, name);
}

const { challenge, ...plain } = MANUAL_EXERCISE;
const exercise = write('exercise.json', MANUAL_EXERCISE);
const solved = write('solved.json', { ...plain, script: [...plain.script, ...challenge.solution] });

test('grades every submission, and exits with the highest status', async () => {
  const { status, lines } = await runCliJson(
    'grade',
    exercise,
    join(folder, 'missing'),
    exercise,
    solved,
  );
  expect(lines.map(({ verdict }) => verdict)).toEqual(['invalid', 'not solved', 'solved']);
  expect(lines[2]).toEqual({ file: solved, verdict: 'solved', actions: 3, par: 3 });
  expect(status).toBe(2);
});

test('grades nothing if the arguments are swapped', async () => {
  const message = expect.stringContaining('missing "challenge"');
  expect(await runCliJson('grade', solved, exercise)).toEqual({
    status: 2,
    lines: [{ file: solved, verdict: 'invalid', message }],
  });
});

test('the homework link serves as the exercise, also from a file', async () => {
  const files = writeFolder({ 'homework.txt': HOMEWORK_LINK, 'attempt.json': RECORDING });
  for (const homework of [HOMEWORK_LINK, join(files, 'homework.txt')]) {
    const submissions = [LINK, join(files, 'attempt.json'), HOMEWORK_LINK];
    const { lines } = await runCliJson('grade', homework, ...submissions);
    expect(lines).toMatchObject([SOLVED, SOLVED, NO_ATTEMPT]);
  }
});

test.each([
  ['is an attempt', LINK],
  ['damaged or cut off', HOMEWORK_LINK.slice(0, 200)],
  ['contains no exercise', 'https://example.org/#scenario=course/06-holes-exercise'],
])('another link is no exercise: %s', async (message, link) => {
  expect(await runCliJson('grade', link, LINK)).toMatchObject({
    status: 2,
    lines: [invalid(message)],
  });
});

test('the scenario command fails a flawed exercise', async () => {
  const flawed = write('flawed.json', withChallenge(MANUAL_EXERCISE, { solution: [] }));
  const message = '/challenge/solution: the solution does not reach the goal';
  expect(await runCliJson('scenario', exercise, flawed)).toMatchObject({
    status: 1,
    lines: [{ verdict: 'pass' }, { verdict: 'fail', message }],
  });
});
