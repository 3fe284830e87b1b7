import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { expectSingleTrace, parseLogText } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkImportedTrace } from '../properties/checkTrace.ts';
import { type ImportResult, parseLogFiles } from './parseLog.ts';

// Variations in how logs are written must yield the same steps and the same verdict.

type Line = Readonly<Record<string, unknown>>;

const message = (kind: string, peer: string, from: string, to: string, more: Line = {}): Line => {
  return { time: 0, peer, kind, from, to, seq: 0, ballot: '1.S1', ...more };
};

/** S1 gets café chosen by two of three. */
const CORRECT_LINES: readonly Line[] = [
  { time: 0, peer: 'S1', kind: 'start', seq: 0, value: 'café' },
  message('prepare', 'S1', 'S1', 'S2'),
  message('promise', 'S1', 'S1', 'S1', { vote: null }),
  message('promise', 'S2', 'S2', 'S1', { vote: null, time: 4.25 }),
  message('promise', 'S1', 'S2', 'S1', { vote: null, time: 9 }),
  message('accept', 'S1', 'S1', 'S2', { value: 'café', time: 9 }),
  message('accepted', 'S1', 'S1', 'S1', { value: 'café', time: 9 }),
  message('accepted', 'S2', 'S2', 'S1', { value: 'café', time: 12.5 }),
  { time: 15, peer: 'S1', kind: 'decide', seq: 0, value: 'café' },
];
const CLUSTER: Line = { kind: 'cluster', peers: 3 };
/** S2 breaks its promise. */
const VIOLATING_LINES: readonly Line[] = [
  ...CORRECT_LINES,
  message('promise', 'S2', 'S2', 'S3', {
    ballot: '2.S3',
    time: 20,
    vote: { ballot: '1.S1', value: 'café' },
  }),
  message('accepted', 'S2', 'S2', 'S1', { time: 21 }),
];

const rows = (lines: readonly Line[]) => lines.map((line) => JSON.stringify(line));
const inFile = (lines: readonly Line[]) => rows([CLUSTER, ...lines]).join('\n');
const changed = (change: (line: Line) => Line) => (lines: readonly Line[]) =>
  rows([CLUSTER, ...lines].map(change)).join('\n');
const withKeys = (change: (key: string) => string) =>
  changed((line) => Object.fromEntries(Object.entries(line).map(([key, it]) => [change(key), it])));
const withTime = (change: (time: number) => unknown) =>
  changed((line) => (typeof line.time === 'number' ? { ...line, time: change(line.time) } : line));
const number = (peer: unknown, first: number) => Number(String(peer).slice(1)) - 1 + first;
const numbered = (first: number) => (lines: readonly Line[]) =>
  rows(
    lines.map((line) => ({
      ...line,
      peer: number(line.peer, first),
      ...(line.from ? { from: number(line.from, first), to: number(line.to, first) } : {}),
      ...(line.ballot ? { ballot: Number(String(line.ballot).replace('.S', '')) } : {}),
      ...(line.vote ? { vote: { ballot: 11, value: 'café' } } : {}),
    })),
  ).join('\n');

const FORMS: Readonly<Record<string, (lines: readonly Line[]) => string>> = {
  'one object a line': inFile,
  'behind the prefix of a logger': (lines) =>
    rows([CLUSTER, ...lines])
      .map((row) => `2024/03/01 12:00:00 [S1] {x} ${row}`)
      .join('\n'),
  'among the output of go test': (lines) =>
    `=== RUN   TestBasic\nTest: Single proposer ...\n${inFile(lines)}\n  ... Passed\nPASS\nok  \tpaxos\t1.25s\n`,
  'with the last line cut by a killed process': (lines) =>
    `${inFile(lines)}\n{"time":15,"peer":"S1","ki`,
  'with the names of fields in Go': withKeys((key) => key.slice(0, 1).toUpperCase() + key.slice(1)),
  'with more keys': changed((line) => ({ ...line, term: 3, msg: 'hello', extra: { a: [1] } })),
  'with every field of a struct': changed((line) =>
    line === CLUSTER
      ? line
      : { from: 'S1', to: 'S1', ballot: '', vote: null, promised: 0, slot: 0, ...line },
  ),
  'in a code block, with a comment': (lines) =>
    `\`\`\`json\n// my trace\n${JSON.stringify([CLUSTER, ...lines], null, 2)}\n\`\`\`\n`,
  'in a list': (lines) => `[\n${rows([CLUSTER, ...lines]).join(',\n')}\n]`,
  'in a list, indented': (lines) => JSON.stringify([CLUSTER, ...lines], null, 2),
  'with seconds since 1970': withTime((time) => 1_709_294_400 + time / 1_000),
  'with nanoseconds since 1970': withTime((time) => 1_709_294_400_000_000_000 + time * 1e6),
  'with dates': withTime((time) => `2025-01-20 15:01:01.${String(time * 1e6).padStart(9, '0')}`),
  'without times': changed(({ time: _time, ...line }) => line),
  'with times a little out of order': withTime((time) => (time === 9 ? 8.9 : time)),
  'with peers from 0': numbered(0),
  'with peers from 1': numbered(1),
  'with ballots of nineteen digits': changed((line) =>
    JSON.parse(
      JSON.stringify(line).replace(/"(\d)\.S(\d)"/g, (_all, round, server) =>
        JSON.stringify(`126354731611903900${round}-${server}`),
      ),
    ),
  ),
  'with operations for values': changed((line) =>
    JSON.parse(JSON.stringify(line).replaceAll('"café"', '{"Op":"Put","Key":"a","Id":12}')),
  ),
};

describe('a correct trace passes, and an incorrect one fails at the right line,', () => {
  test.each(Object.entries(FORMS))('%s', (_name, write) => {
    const right = expectSingleTrace(parseLogText(write(CORRECT_LINES)));
    expect(right.steps.map(({ act }) => act)).toEqual(CORRECT_LINES.map(({ kind }) => kind));
    expect(right.steps.at(-1)?.at).toBeLessThanOrEqual(15_000);
    const judgement = checkImportedTrace(right);
    expect(judgement.violations).toEqual([]);
    expect(judgement.chosen).toHaveLength(1);
    const wrong = expectSingleTrace(parseLogText(write(VIOLATING_LINES)));
    expect(checkImportedTrace(wrong).violations).toMatchObject([
      { property: 'SD-accept-guard', step: VIOLATING_LINES.length - 1 },
    ]);
  });
});

function runsIn(read: ImportResult) {
  if (!read.ok) throw new Error(read.reason);
  return read.runs.map(({ title, trace }) => {
    const { violations, chosen } = checkImportedTrace(trace);
    return {
      title,
      steps: trace.steps.length,
      broken: violations.map((it) => it.property),
      chosen: chosen.length,
    };
  });
}

describe('a file is split into runs', () => {
  const run = { title: null, steps: CORRECT_LINES.length, broken: [], chosen: 1 };

  test('at a new cluster declaration', () => {
    expect(runsIn(parseLogText(`${inFile(CORRECT_LINES)}\n${inFile(CORRECT_LINES)}`))).toEqual([
      run,
      run,
    ]);
  });

  test('at test headers', () => {
    const text = ['One', 'Two'].map(
      (name) => `Test: ${name} ...\n${inFile(CORRECT_LINES)}\n  ... Passed`,
    );
    expect(runsIn(parseLogText(text.join('\n')))).toEqual([
      { ...run, title: 'Test: One ...' },
      { ...run, title: 'Test: Two ...' },
    ]);
  });

  test('but not at a test that reuses the cluster', () => {
    const next = CORRECT_LINES.map((line) => ({ ...line, seq: 1 }));
    const text = `Test: One ...\n${inFile(CORRECT_LINES)}\nTest: Two ...\n${rows(next).join('\n')}`;
    expect(runsIn(parseLogText(text))).toMatchObject([
      { steps: 2 * CORRECT_LINES.length, chosen: 2 },
    ]);
  });

  test('even if there are thousands', { tags: ['slow'] }, () => {
    const read = parseLogText(
      Array.from({ length: 2_000 }, () => inFile(CORRECT_LINES)).join('\n'),
    );
    expect(read.ok && read.runs.length).toBe(2_000);
  });

  test('at a cluster declaration with empty fields', () => {
    const text = rows([{ ...CLUSTER, acceptors: null, unit: '' }, ...CORRECT_LINES]).join('\n');
    expect(runsIn(parseLogText(`${text}\n${text}`))).toEqual([run, run]);
  });

  test('but not when a proposer contacts its last peer after the decision', () => {
    const late = message('prepare', 'S1', 'S1', 'S3', { time: 16 });
    expect(runsIn(parseLogText(inFile([...CORRECT_LINES, late])))).toHaveLength(1);
  });
});

describe('one server’s log', () => {
  const right = readFileSync(
    new URL('../../../../public/foreign/right.jsonl', import.meta.url),
    'utf8',
  );
  const files = ['S1', 'S2', 'S3'].map((peer) => {
    const lines = right.split('\n').filter((line) => line.includes(`"peer":"${peer}"`));
    return { name: `${peer}.jsonl`, text: `${lines.join('\n')}\n` };
  });

  test('causes no violation on its own for events logged elsewhere', () => {
    for (const file of files) expect(runsIn(parseLogFiles([file]))).toMatchObject([{ broken: [] }]);
  });

  test('merges with the others into one run, keeping line numbers', () => {
    const read = parseLogFiles([...files].reverse());
    expect(runsIn(read)).toEqual([{ title: null, steps: 98, broken: [], chosen: 3 }]);
  });

  test('is ordered by its messages when the clocks disagree', () => {
    const late = files.map((file, i) => {
      const text = file.text.replace(
        /"time":([\d.]+)/g,
        (_all, time) => `"time":${Number(time) + i * 40}`,
      );
      return { ...file, text };
    });
    const read = parseLogFiles(late);
    expect(runsIn(read)).toEqual([{ title: null, steps: 98, broken: [], chosen: 3 }]);
  });
});

test('a peer that never votes may be an acceptor, unless the cluster line says otherwise', () => {
  const ends = (from: number, to: number) => ({ peer: to, from, to, seq: 0, ballot: '7.S4' });
  const lines = [0, 1].flatMap((acceptor) => [
    { kind: 'prepare', ...ends(3, acceptor) },
    { kind: 'promise', ...ends(acceptor, 3), vote: null },
  ]);
  const votes = [0, 1].flatMap((acceptor) => [
    { kind: 'accept', ...ends(3, acceptor), value: 'x' },
    { kind: 'accepted', ...ends(acceptor, 3) },
  ]);
  const asked = { kind: 'prepare', ...ends(3, 2) };
  const decided = { kind: 'decide', peer: 3, seq: 0, value: 'x' };
  const read = (...cluster: Line[]) =>
    expectSingleTrace(
      parseLogText(rows([...cluster, ...lines, asked, ...votes, decided]).join('\n')),
    );
  expect(read().voters).toMatchObject({ acceptors: [1, 2, 3, 4], idle: [4], isDeclared: false });
  expect(checkImportedTrace(read()).violations).toEqual([]);
  expect(checkImportedTrace(read({ kind: 'cluster', peers: 4, acceptors: 3 }))).toMatchObject({
    violations: [],
    possibleViolations: [],
    chosen: [{ value: 'x' }],
  });
});

test('accented values compare equal in any Unicode form', () => {
  const decided = ['é', 'e\u0301'].map((value, peer) => ({ kind: 'decide', peer, value }));
  expect(runsIn(parseLogText(rows(decided).join('\n')))).toMatchObject([{ broken: [] }]);
});

test('large numbers stay distinct', () => {
  const decide = (peer: number, value: string) =>
    `{"kind":"decide","peer":${peer},"seq":0,"value":${value}}`;
  const text = `${decide(0, '5577006791947779410')}\n${decide(1, '5577006791947779411')}`;
  expect(runsIn(parseLogText(text))).toMatchObject([{ broken: ['SD-agreement'] }]);
});

test('all objects on a line are parsed, and a malformed one is reported', () => {
  const [first = '', second = '', ...rest] = rows(CORRECT_LINES);
  const text = `// notes\n[${first}, ${second},\n${rest.join(',\n')}]`;
  expect(runsIn(parseLogText(text))).toMatchObject([{ steps: CORRECT_LINES.length, broken: [] }]);
  const read = parseLogText(`${rows(CORRECT_LINES).join('\n').slice(0, -1)},}`);
  expect(read).toMatchObject({
    lineStats: {
      read: CORRECT_LINES.length - 1,
      unread: [{ line: CORRECT_LINES.length, reason: expect.stringContaining('a trailing comma') }],
    },
  });
});

test.each([
  [
    { id: 2, round: 1 },
    { id: 1, round: 2 },
  ],
  ['0.server3', '1.server1'],
])('the ballot %j is below %j', (low, high) => {
  const promising = (...ballots: unknown[]) => {
    const lines = ballots.map((ballot) => ({ kind: 'promise', peer: 0, ballot }));
    return runsIn(parseLogText(rows(lines).join('\n')));
  };
  expect(promising(low, high)).toMatchObject([{ broken: [] }]);
  expect(promising(high, low)).toMatchObject([{ broken: ['SD-promise-monotone'] }]);
});

test('peers that decide differently definitely violate agreement, whoever the acceptors are', () => {
  const other = { time: 16, peer: 'S2', kind: 'decide', seq: 0, value: 'tea' };
  const text = rows([...CORRECT_LINES, other]).join('\n');
  expect(runsIn(parseLogText(text))).toMatchObject([{ broken: ['SD-agreement'] }]);
});
