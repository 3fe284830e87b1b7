import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runCli, runCliJson } from '#testing/cli/runCli.testkit';

const FILE = 'src/engine/scenario/puzzle/ownPuzzle.json';
const puzzle = JSON.parse(readFileSync(FILE, 'utf8'));
const folder = mkdtempSync(join(tmpdir(), 'puzzle-'));
afterAll(() => rmSync(folder, { recursive: true }));

function writeWith(name, changes) {
  const path = join(folder, `${name}.json`);
  writeFileSync(
    path,
    JSON.stringify({ ...puzzle, challenge: { ...puzzle.challenge, ...changes } }),
  );
  return path;
}

const trivial = writeWith('trivial', { checklist: puzzle.challenge.checklist.slice(0, 1) });
const highPar = writeWith('high-par', { par: 2 });
const withCrashes = writeWith('crashes', { allow: ['kill'] });

test('prints the shortest solutions and the bounds, as the manual shows', async () => {
  const { status, lines } = await runCli('puzzle', FILE);
  expect(status).toBe(0);
  const manual = readFileSync('docs/puzzles.md', 'utf8');
  expect(manual).toContain(lines.join('\n').replace(FILE, 'dark.json'));
  expect(JSON.parse(/```json\n(.*?)```/s.exec(manual)[1])).toEqual(puzzle);
});

test('names the moment of a crash', async () => {
  const { lines } = await runCliJson('puzzle', withCrashes);
  expect(lines[0].solutions).toEqual(
    expect.arrayContaining([
      ['crash S3 at the start'],
      ['crash S3 at 30 ms, after accept 1.S1 of instance 0 from S1 to S3'],
    ]),
  );
});

test('suggests a bound that finds the solution, and leaves that advice out of the JSON', async () => {
  const lowPar = writeWith('low-par', {
    checklist: [{ text: 'Nothing is chosen', when: { not: { chosen: { ballot: '1.S1' } } } }],
  });
  const { status, lines } = await runCli('puzzle', lowPar);
  expect(status).toBe(1);
  const [, flag, bound] = /try (--faults) (\d+)/.exec(lines.at(-1));
  const further = await runCli('puzzle', lowPar, flag, bound);
  expect(further.lines[0]).toMatch(/par is 1, but the search found \d+ solutions with 2 faults/);
  expect(further.lines.join('\n')).not.toContain('--faults');
  const json = await runCliJson('puzzle', lowPar);
  expect(json.lines).toMatchObject([{ message: 'no solution with up to 1 fault' }]);
});

test.each([
  ['puzzle', [trivial], 1, /solved without a fault/],
  ['puzzle', [highPar], 1, /par is 2, but the search found 1 solution with 1 fault/],
  ['puzzle', [FILE, '--within', '20'], 1, /no solution with up to 1 fault.*--within 120/s],
  ['puzzle', [FILE, '--seconds', '0'], 3, /out of time/],
  ['puzzle', ['public/scenarios/opening.json'], 2, /no puzzle/],
  ['scenario', [FILE], 0, /^pass/],
  ['scenario', [trivial], 1, /solved without a fault/],
  ['grade', [FILE, FILE], 2, /this is a puzzle, and only exercises can be graded/],
])('%s, case %#', async (command, args, status, message) => {
  const output = await runCli(command, ...args);
  expect(output.status).toBe(status);
  expect(output.lines.join('\n') + output.errors).toMatch(message);
});
