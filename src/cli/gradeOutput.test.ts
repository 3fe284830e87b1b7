import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '#testing/cli/runCli.testkit';
import { EXERCISE, LINK, writeFolder } from './submissions/submissions.testkit.ts';

const LIST = `Name,Link\nZoë,${LINK}\nBo,`;
const read = (file: string): string => readFileSync(file, 'utf8');

test.each([
  ['grades.txt', [], []],
  ['grades.txt', ['--csv'], ['--csv']],
  ['grades.CSV', [], ['--csv']],
  ['grades.jsonl', [], ['--json']],
  ['grades.csv', ['--json'], ['--json']],
])('--out %s %j writes what %j prints', async (name, flags, printingFlags) => {
  const folder = writeFolder({ 'class.csv': LIST, [name]: 'old' });
  const [list, out] = [join(folder, 'class.csv'), join(folder, name)];
  const printed = await runCli('grade', EXERCISE, list, ...printingFlags);
  const written = await runCli('grade', EXERCISE, list, ...flags, '--out', out);
  expect(written).toEqual({ ...printed, lines: [] });
  expect(read(out)).toBe(`${printed.lines.join('\n')}\n`);
  expect(read(out)).toContain('Zoë');
});

test.each([
  ['class/list.csv', 'class/list.csv'],
  ['class', 'class/list.csv'],
  ['class', 'exercise.json'],
])('grading %s does not overwrite %s', async (input, out) => {
  const files = { 'exercise.json': read(EXERCISE), 'class/list.csv': LIST };
  const folder = writeFolder(files);
  const inputs = ['exercise.json', input].map((name) => join(folder, name));
  expect(await runCli('grade', ...inputs, '--out', join(folder, out))).toEqual({
    status: 2,
    lines: [],
    errors: expect.stringContaining('would be overwritten'),
  });
  expect(read(join(folder, out))).toBe(files[out]);
});

test.each([
  ['.', 'grades.csv'],
  ['*', 'grades.jsonl'],
  ['.', 'grades.txt'],
])('grading %s again replaces %s in it, and does not grade it', async (input, name) => {
  const folder = writeFolder({ ann: LINK, bo: LINK });
  const run = () => runCli('grade', EXERCISE, join(folder, input), '--out', join(folder, name));
  const errors = '2 submissions: 2 solved, 0 not solved, 0 invalid\n';
  expect([await run(), await run()]).toMatchObject([{ errors }, { errors }]);
});

test('an invalid exercise leaves earlier results as they are', async () => {
  const out = join(writeFolder({ 'grades.csv': 'old' }), 'grades.csv');
  expect(await runCli('grade', 'missing.json', LINK, '--out', out)).toMatchObject({
    status: 2,
    lines: [expect.stringMatching(/^invalid {2}missing\.json/)],
  });
  expect(read(out)).toBe('old');
});

test('a file that cannot be written is an error', async () => {
  const out = join(writeFolder({}), 'missing', 'grades.csv');
  expect(await runCli('grade', EXERCISE, LINK, '--out', out)).toMatchObject({
    status: 2,
    errors: expect.stringContaining('grades.csv cannot be written'),
  });
});
