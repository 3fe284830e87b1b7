import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectSingleTrace, parseLogText } from '#testing/coursework/lab-checker/logLines.testkit';
import { parseLogEntries } from './lines/logEntries.ts';
import { checkLog } from './verdict/verdict.ts';

// Tests the tracing helpers that users copy into their servers. Each example beside this test uses
// one to write the same lines.

const run = promisify(execFile);
const EXAMPLES = new URL('copies/', import.meta.url);
const recorded = readFileSync(new URL('example.jsonl', EXAMPLES), 'utf8');

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'paxoscope-copies-'));
  cpSync(EXAMPLES, folder, { recursive: true });
  cpSync('public/foreign', folder, { recursive: true });
  const go = readFileSync(join(folder, 'trace.go'), 'utf8');
  writeFileSync(join(folder, 'trace.go'), go.replace(/^package paxos$/m, 'package main'));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Removes the timestamps, which differ between runs, and Rust's empty cluster id. */
const parseFields = (text: string) =>
  parseLogEntries(text).entries.map(
    ({ fields }) => new Map([...fields, ['time', null], ['cluster', null]]),
  );

type Call = readonly [program: string, ...args: string[]];

test.for<readonly [file: string, version: Call, calls: readonly Call[]]>([
  ['trace.go', ['go', 'version'], [['go', 'run', 'example.go', 'common_names.go', 'trace.go']]],
  [
    'Trace.java',
    ['javac', '-version'],
    [
      ['javac', 'Trace.java', 'Example.java'],
      ['java', 'Example'],
    ],
  ],
  ['trace.py', ['python3', '--version'], [['python3', 'example.py']]],
  ['trace.rs', ['rustc', '--version'], [['rustc', 'example.rs'], ['./example']]],
])('%s writes what was recorded', async ([file, [program, ...asked], calls], { skip }) => {
  await run(program, asked).catch(() => skip(`there is no ${program} here`));
  const PAXOS_TRACE = join(folder, `${file}.jsonl`);
  const env = { ...process.env, PAXOS_TRACE };
  for (const [command, ...args] of calls) await run(command, args, { cwd: folder, env });
  expect(parseFields(readFileSync(PAXOS_TRACE, 'utf8'))).toEqual(parseFields(recorded));
});

test.for<readonly [file: string, version: Call, calls: readonly Call[]]>([
  [
    'trace.go',
    ['go', 'version'],
    [['go', 'test', '-count=1', '-vet=off', 'clusters_test.go', 'trace.go']],
  ],
  [
    'Trace.java',
    ['javac', '-version'],
    [
      ['javac', 'Trace.java', 'Clusters.java'],
      ['java', 'Clusters'],
    ],
  ],
  ['trace.py', ['python3', '--version'], [['python3', 'clusters.py']]],
  [
    'trace.rs',
    ['rustc', '--version'],
    [
      ['rustc', '--test', 'clusters.rs'],
      ['./clusters', '--test-threads=1'],
    ],
  ],
])(
  '%s keeps tests apart, even with a late line, and shortens long values',
  async ([file, [program, ...asked], calls], { skip }) => {
    await run(program, asked).catch(() => skip(`there is no ${program} here`));
    const PAXOS_TRACE = join(folder, `${file}.clusters.jsonl`);
    const env = { ...process.env, PAXOS_TRACE };
    for (const [command, ...args] of calls) await run(command, args, { cwd: folder, env });
    const text = readFileSync(PAXOS_TRACE, 'utf8');
    expect(parseLogEntries(text).entries.filter(({ fields }) => !fields.get('cluster'))).toEqual(
      [],
    );
    const { runs } = parseLogText(text);
    expect(runs).toMatchObject([
      {
        title: expect.stringMatching(/^test_?one$/i),
        trace: { peers: 3, steps: [{}, {}, { act: 'crash' }] },
      },
      { title: expect.stringMatching(/^test_?two$/i), trace: { peers: 3, steps: [{}, {}] } },
    ]);
    const joins = parseLogEntries(text).entries.filter(({ fields }) => fields.has('peers'));
    expect(joins.map(({ fields }) => fields.get('acceptors'))).toEqual([3, 3, 3, 3, 3, 3]);
    const [[decided, promise], [other]] = runs.map(({ trace }) => trace.steps);
    expect(decided.value).toMatch(/^x{24}\.\.\.#[\da-f]{16}$/);
    expect(promise.votes[0].value).toBe(decided.value);
    expect(other.value).not.toBe(decided.value);
  },
);

test('the recording is read completely: quotes, line breaks, any characters and long numbers', () => {
  const { steps, peers } = expectSingleTrace(parseLogText(recorded));
  const values = ['say "hi" \\ \n\t\x01', '苹果 é 🍎 </b>', '9007199254740993'];
  expect(peers).toBe(3);
  expect(steps.filter(({ act }) => act === 'start').map(({ value }) => value)).toEqual(values);
  const promises = steps.filter(({ act }) => act === 'promise');
  expect(promises.map(({ votes }) => votes?.map(({ value }) => value))).toEqual(
    values.flatMap((value) => [[], [value]]),
  );
});

test("the guide's recipe for Multi-Paxos passes a correct server, and finds a hidden vote", async ({
  skip,
}) => {
  await run('python3', ['--version']).catch(() => skip('there is no python3 here'));
  const guide = readFileSync('docs/importing-traces.md', 'utf8');
  const recipe = /```python\s(.*?)```/s
    .exec(guide)[1]
    .trim()
    .split(/\s*\n\s*/);
  const unused = new Set(recipe);
  const server = readFileSync(join(folder, 'multi_paxos.py'), 'utf8').replace(
    /# RECIPE (.*)/g,
    (_, word) => {
      const line = recipe.find((it) => it.includes(word));
      unused.delete(line);
      return line;
    },
  );
  expect([...unused]).toEqual([]);
  writeFileSync(join(folder, 'recipe.py'), server);
  async function check(...args) {
    const PAXOS_TRACE = join(folder, 'recipe.jsonl');
    await run('python3', ['recipe.py', ...args], {
      cwd: folder,
      env: { ...process.env, PAXOS_TRACE },
    });
    return checkLog(parseLogText(readFileSync(PAXOS_TRACE, 'utf8'))).verdict.runs;
  }
  expect(await check()).toMatchObject([
    { verdict: 'ok', notes: [], unchecked: ['SD-number-unique'] },
  ]);
  expect(await check('hide-votes')).toMatchObject([
    { violations: [{ property: 'SD-no-invention' }] },
  ]);
});

const VALUE_EXAMPLES: readonly [file: string, version: Call, calls: Call[], pairs: number][] = [
  ['trace.go', ['go', 'version'], [['go', 'run', 'values.go', 'trace.go']], 14],
  [
    'Trace.java',
    ['javac', '-version'],
    [
      ['javac', 'Trace.java', 'Values.java'],
      ['java', 'Values'],
    ],
    11,
  ],
  ['trace.py', ['python3', '--version'], [['python3', 'values.py']], 10],
  ['trace.rs', ['rustc', '--version'], [['rustc', 'values.rs'], ['./values']], 6],
];

for (const [file, [program, ...asked], calls, pairs] of VALUE_EXAMPLES)
  test(`${file} writes values alike if and only if they are the same at every depth`, {
    tags: file === 'trace.go' ? [] : ['slow'],
  }, async ({ skip }) => {
    await run(program, asked).catch(() => skip(`there is no ${program} here`));
    const PAXOS_TRACE = join(folder, `${file}.values.jsonl`);
    const env = { ...process.env, PAXOS_TRACE };
    for (const [command, ...args] of calls) await run(command, args, { cwd: folder, env });
    const { verdict, runs } = checkLog(parseLogText(readFileSync(PAXOS_TRACE, 'utf8')));
    expect(verdict.read.invalid).toBe(0);
    expect(runs).toHaveLength(pairs + 1);
    for (const { title, violations } of verdict.runs)
      expect(
        violations.map(({ property }) => property),
        title,
      ).toEqual(title.startsWith('differ') ? ['SD-agreement'] : []);
    if (file === 'trace.go') expect(verdict.runs[0].likelyCause.text).toContain('capital letter');
    const [initial, vote, promise] = runs.at(-1).trace.steps;
    expect([initial.votes, vote.ballot.text]).toEqual([[], '1.2']);
    expect(promise.votes).toMatchObject([{ ballot: vote.ballot, value: vote.value }]);
  });
