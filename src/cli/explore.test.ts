import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { runToVerdict } from '#engine/scenario/verdict';
import { type CliOutput, runCli } from '#testing/cli/runCli.testkit';

const explore = (...args: string[]): Promise<CliOutput> => runCli('explore', ...args);

const STARTS = [
  { start: { peer: 'S1', seq: 0, value: 'a' } },
  { start: { peer: 'S2', seq: 0, value: 'b' } },
];

let folder = '';
const file = (name: string) => join(folder, name);

function write(name: string, script: readonly unknown[], broken: readonly string[] = []): void {
  const cluster = { protocol: 'basic', peers: 3, delivery: 'manual', broken };
  const text = JSON.stringify({ format: 'paxoscope/1', title: name, cluster, script });
  writeFileSync(file(name), text);
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'explore-'));
  write('right', STARTS);
  write('wrong', STARTS, ['keep-own-value']);
  write('alone', STARTS.slice(0, 1), ['keep-own-value']);
  write('stuck', [...STARTS, { expect: { decided: { seq: 0, peers: 1 } } }]);
  write('strange', STARTS, ['none-such']);
});

afterAll(() => rmSync(folder, { recursive: true }));

describe('npm run explore', () => {
  test('reports what was explored and within which bounds', { tags: ['slow'] }, async () => {
    const { status, lines } = await explore(file('right'), '--timeouts', '0', '--json');
    expect(lines.map((line) => JSON.parse(line))).toEqual([
      {
        file: file('right'),
        verdict: 'exhausted',
        states: 19_231,
        transitions: 56_967,
        depth: 16,
        seconds: expect.any(Number),
        bounds: { seconds: 60, timeouts: 0 },
        scope: expect.objectContaining({ start: expect.stringMatching(/^From event 2, the end/) }),
      },
    ]);
    expect(status).toBe(0);
  });

  test('reports what it did not explore', { tags: ['slow'] }, async () => {
    const { status, lines } = await explore(file('right'), '--states', '500');
    expect(lines[0]).toMatch(/^bounded .* by the number of states: no proof$/);
    expect(lines.slice(1, 4)).toEqual([
      expect.stringMatching(/^ {2}Start: From event 2, /),
      expect.stringMatching(/^ {2}Bounds: .*at most 2 timeouts.* 500 states/),
      expect.stringMatching(/^ {2}Assumes: /),
    ]);
    expect(status).toBe(0);
  });

  test('reports when nothing was exercised, and suggests a starting point', {
    tags: ['slow'],
  }, async () => {
    const { status, lines } = await explore(file('right'), '--from', '0');
    expect(lines[0]).toMatch(/nothing can happen from there: no proof; try --from 2$/);
    expect(status).toBe(0);
    const from = await explore(file('right'), '--from', '2', '--timeouts', '0', '--json');
    expect(JSON.parse(from.lines[0] ?? '')).toMatchObject({ states: 19_231, from: 2 });
  });

  test('reports when a bug made no difference', { tags: ['slow'] }, async () => {
    const result = await explore(file('alone'), '--timeouts', '0', '--json');
    expect(JSON.parse(result.lines[0] ?? '')).toMatchObject({
      verdict: 'exhausted',
      asIfRight: true,
    });
    const { lines } = await explore(file('alone'), '--timeouts', '0');
    expect(lines[0]).toMatch(/the bug made no difference: no proof$/);
    const cutShort = await explore(file('alone'), '--timeouts', '0', '--states', '3');
    expect(cutShort.lines[0]).toContain('the search stopped before it triggered the bug');
  });

  test('gives a counterexample that is a scenario, and shows the violation', {
    tags: ['slow'],
  }, async () => {
    const { status, lines } = await explore(file('right'), file('wrong'), '--json', '--depth', '6');
    const result = lines.map((line) => JSON.parse(line));
    expect(result.map(({ verdict }) => verdict)).toEqual(['bounded', 'violation']);
    const read = decodeScenario(JSON.stringify(result[1].counterexample));
    expect(read.ok && runToVerdict(read.scenario)).toMatchObject({ verdict: 'pass' });
    expect(read.ok && read.scenario.script.at(-1)).toMatchObject({
      arg: { violated: result[1].violated },
    });
    expect(status).toBe(1);
  });

  test('a script that is already broken gets flags that find the violation from before it', async () => {
    const lesson = 'public/scenarios/bugs/accept-keeps-np.json';
    const { status, lines } = await explore(lesson);
    expect(status).toBe(1);
    const [, flags = ''] = /already broken at event 11.*: (--from .*)$/.exec(lines[1] ?? '') ?? [];
    const found = JSON.parse((await explore(lesson, ...flags.split(' '), '--json')).lines[0] ?? '');
    expect(found).toMatchObject({ violated: 'SD-promise-monotone', from: 5 });
    expect(found.violatedAt).toBeUndefined();
    // The counterexample leaves the script where the search began.
    const read = decodeScenario(JSON.stringify(found.counterexample));
    expect(read.ok && runToVerdict(read.scenario)).toMatchObject({
      verdict: 'pass',
      events: 5 + found.depth,
    });
  });

  test.each([
    ['strange', /^invalid .*\/cluster\/broken\/0: no bug "none-such"$/],
    ['stuck', /^invalid .*the script fails at step 2: /],
    ['missing', /^invalid .*cannot be read: /],
  ])('%s: no search', async (name, message) => {
    const { status, lines } = await explore(file(name));
    expect(lines).toEqual([expect.stringMatching(message)]);
    expect(status).toBe(2);
  });

  test.each(['2.0', '2.00', '2.000000'])('%s is a whole number', async (depth) => {
    const { lines } = await explore(file('missing'), '--depth', depth);
    expect(lines).toEqual([expect.stringMatching(/^invalid .*cannot be read: /)]);
  });

  test.each([
    [['--depth', 'x'], /--depth: expected a whole number from 0/],
    [['--depth', '2.5'], /--depth: expected a whole number from 0/],
    [['--what'], /usage: npm run --silent explore/],
    [[], /usage: npm run --silent explore/],
  ])('%j: prints the usage', async (args, message) => {
    const { status, errors } = await explore(
      ...(args.length > 1 ? [file('right'), ...args] : args),
    );
    expect(errors).toMatch(message);
    expect(status).toBe(2);
  });
});
