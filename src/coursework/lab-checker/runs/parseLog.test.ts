import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { renderPhrase as written } from '#protocols/shared/phrase';
import { expectSingleTrace, parseLogText } from '#testing/coursework/lab-checker/logLines.testkit';
import { HOSTILE_TEXTS } from '#testing/engine/export/runs.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { LINE_KINDS } from '../lineKinds.ts';
import { checkImportedTrace } from '../properties/checkTrace.ts';
import type { ImportedRun, ImportResult } from './parseLog.ts';

const base = { time: 0, peer: 'S1', from: 'S1', to: 'S2', seq: 0, ballot: '1.S1' };
const textOf = (...lines: unknown[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const read = (...lines: unknown[]) => parseLogText(textOf(...lines));

/** The result is a trace or an error, and either is of bounded size. */
function expectClean(answer: ImportResult): void {
  if (answer.ok) {
    const [{ trace }] = answer.runs as [ImportedRun];
    const { steps, peers, names } = trace;
    expect(names).toHaveLength(peers);
    for (const { peer, at } of steps) {
      expect(peer).toBeLessThanOrEqual(peers);
      expect(at).toBeGreaterThanOrEqual(0);
    }
    const { violations } = checkImportedTrace(trace);
    for (const { sentence } of violations) expect(written(sentence)).toMatch(/^[^\n\r]{1,500}\.$/);
  } else {
    expect(answer.reason).toMatch(/^[^\n\r]{1,500}$/);
    expect(answer.line).toBeGreaterThanOrEqual(0);
  }
  expect(Object.keys(Object.prototype)).toEqual([]);
}

describe('a line becomes a step', () => {
  test('in basic Paxos', () => {
    const answer = read(
      { ...base, kind: 'prepare', time: 1_700_000_000_000.5 },
      {
        ...base,
        kind: 'promise',
        time: 1_700_000_000_002,
        peer: 'S2',
        from: 'S2',
        to: 'S1',
        vote: { ballot: '0.S3', value: 7 },
      },
    );
    expect(expectSingleTrace(answer)).toMatchObject({
      protocol: 'basic',
      peers: 3,
      names: ['S1', 'S2', 'S3'],
      unit: 'line',
      steps: [
        {
          line: 1,
          at: 0,
          act: 'prepare',
          kind: 'prepare',
          peer: 1,
          from: 1,
          to: 2,
          position: 0,
          ballot: { round: 1, server: 1 },
          value: null,
          votes: [],
        },
        {
          line: 2,
          at: 1_500,
          act: 'promise',
          peer: 2,
          votes: [{ position: 0, ballot: { round: 0, server: 3 }, value: '7' }],
        },
      ],
    });
  });

  test('in Multi-Paxos, with the lab’s indices and numeric ballots', () => {
    const ends = { time: 0, peer: 0, from: 0, to: 4, ballot: 3 };
    const votes = [{ slot: 2, ballot: 1, value: 'x' }];
    const answer = read(
      { kind: 'cluster', peers: 5 },
      { ...ends, kind: 'p1a' },
      { ...ends, kind: 'p1b', votes, cleared: 1 },
      { ...ends, kind: 'p1b', promised: 4, votes },
      { ...ends, kind: 'p2a', slot: 2, value: 'x' },
      { ...ends, kind: 'p2b', slot: 2, promised: 3 },
      { ...ends, kind: 'p2b', seq: 2, ok: false },
      { ...ends, kind: 'decision', slot: 2, value: 'x' },
      { time: 0, peer: 4, kind: 'decide', slot: 2, value: 'x' },
      { time: 0, peer: 4, kind: 'start', value: 'y' },
      { time: 0, peer: 4, kind: 'crash' },
    );
    const ballot = { round: 3, server: 0 };
    expect(expectSingleTrace(answer)).toMatchObject({
      protocol: 'multi',
      peers: 5,
      steps: [
        { line: 2, act: 'prepare', kind: 'p1a', peer: 1, to: 5, position: null, ballot },
        {
          act: 'promise',
          votes: [{ position: 2, ballot: { round: 1 }, value: 'x' }],
          cleared: 1,
        },
        { act: 'reject', promised: { round: 4 }, votes: [] },
        { act: 'accept', position: 2, value: 'x' },
        { act: 'accepted', position: 2, value: null },
        { act: 'reject', position: 2 },
        { act: 'decided', value: 'x' },
        { act: 'decide', peer: 5, from: null, to: null, position: 2, ballot: null },
        { act: 'start', position: null, value: 'y' },
        { act: 'crash', value: null },
      ],
    });
  });

  test('with a byte order mark, empty lines and Windows line endings', () => {
    const text = `\uFEFF\r\n${JSON.stringify({ ...base, kind: 'prepare' })}\r\n\r\n`;
    expect(expectSingleTrace(parseLogText(text))).toMatchObject({ steps: [{ line: 2 }] });
  });

  test('without a sender or receiver', () => {
    const half = { peer: 1, kind: 'promise', ballot: 3 };
    expect(expectSingleTrace(read(half, { ...half, peer: 2 })).steps).toMatchObject([
      { peer: 1, from: 1, to: null, position: 0, votes: null, at: 0 },
      { peer: 2 },
    ]);
  });
});

describe('an invalid line is reported with a reason, and the others are parsed:', () => {
  const prepare = { ...base, kind: 'prepare' };

  test.each<[line: unknown, reason: string]>([
    [{ ...base, kind: 'vote' }, '"kind": expected one of prepare, promise, accept'],
    [{ ...base, kind: 'toString' }, '"kind": expected one of'],
    [{ ...prepare, peer: undefined }, 'missing "peer"'],
    [
      { ...prepare, peer: {} },
      '"peer": expected a peer: "S1", its number, or its name, found an object',
    ],
    [{ ...prepare, peer: 'S3' }, '"peer": "S3" is neither the sender nor the receiver'],
    [
      { ...prepare, ballot: true },
      '"ballot": expected a ballot: "2.S3", or a number from 0, found true',
    ],
    [{ ...prepare, ballot: undefined }, 'missing "ballot"'],
    [{ ...prepare, ballot: 1 }, '"ballot": 1 has a different format than the ballot on line 1'],
    [{ ...prepare, seq: undefined }, 'missing "seq" (or "slot")'],
    [{ ...prepare, seq: -1 }, '"seq": expected a whole number, 0 to'],
    [{ ...base, kind: 'promise', vote: 7 }, '"vote": expected a vote, found 7'],
    [{ ...base, kind: 'p1a' }, '"kind": "p1a" belongs to a different protocol than line 1'],
    [{ kind: 'cluster', peers: 41 }, '"peers": expected a number of peers, 1 to 40, found 41'],
    [{ kind: 'cluster', acceptors: [] }, '"acceptors": expected a list of acceptors'],
  ])('%j', (line, reason) => {
    const answer = read(prepare, line, prepare);
    expectClean(answer);
    expect(answer).toMatchObject({
      ok: true,
      runs: [{ trace: { steps: { length: 2 }, shows: 'some' } }],
      lineStats: {
        lines: 3,
        read: 2,
        unread: [{ line: 2, reason: expect.stringContaining(reason) }],
      },
    });
  });
});

test.each<[string, string, number, string]>([
  ['nothing', '', 0, 'the file is empty'],
  ['no JSON', 'x', 0, 'no line is a Paxos event'],
  ['a list with a mistake', '[\n  {\n    "kind": NaN\n  }\n]', 3, 'write null (column 13)'],
  ['half a line', '{"kind":"prepare",', 1, 'not JSON: it ends too early'],
  ['a Python dictionary', "{'kind': 'prepare'}", 1, 'a single quote: JSON wants "double quotes"'],
  ['a doubled key', '{"kind":"crash","peer":1,"peer":2}', 1, 'the key "peer" appears twice'],
  ['an object of another kind', '{"a":1}', 1, 'missing "kind"'],
])('a file of %s is rejected', (_what, text, line, reason) => {
  const answer = parseLogText(text);
  expectClean(answer);
  expect(answer).toMatchObject({ ok: false, line, reason: expect.stringContaining(reason) });
});

const samples = ['right', 'wrong'].map((name) =>
  readFileSync(new URL(`../../../../public/foreign/${name}.jsonl`, import.meta.url), 'utf8'),
);

describe('any text is parsed or rejected without throwing:', () => {
  test('samples with a corrupted line', { tags: ['slow'] }, async () => {
    let [good, bad] = [0, 0];
    const mutation = fc.tuple(fc.nat(), fc.nat(), fc.nat({ max: 9 }), fc.string({ maxLength: 6 }));
    await fc.assert(
      fc.property(fc.constantFrom(...samples), mutation, (text, [nth, at, length, put]) => {
        const lines = text.split('\n');
        const i = nth % lines.length;
        const line = lines[i] ?? '';
        const from = at % (line.length + 1);
        lines[i] = line.slice(0, from) + put + line.slice(from + length);
        const answer = parseLogText(lines.join('\n'));
        expectClean(answer);
        if (answer.ok && answer.lineStats.unread.length === 0) good++;
        else bad++;
      }),
      { numRuns: scaleCount(300) },
    );
    expect(good).toBeGreaterThan(scaleMinimum(4));
    expect(bad).toBeGreaterThan(scaleMinimum(90));
  });

  test('samples with shuffled, dropped and duplicated lines are checked as they are', {
    tags: ['slow'],
  }, async () => {
    let broken = 0;
    await fc.assert(
      fc.property(
        fc.constantFrom(...samples),
        fc.array(fc.nat(), { maxLength: 8 }),
        (text, picks) => {
          const lines = text.trimEnd().split('\n').slice(1);
          for (const pick of picks) {
            const [from, to] = [pick % lines.length, (pick >> 8) % lines.length];
            if (pick % 3 === 0) lines.splice(from, 1);
            else
              lines.splice(
                to,
                0,
                ...(pick % 3 === 1 ? lines.splice(from, 1) : [lines[from] ?? '']),
              );
          }
          // Timestamps are made increasing again, so that the lines are checked in their shuffled
          // order.
          const risen = lines.map((line, i) => line.replace(/"time":[\d.]+/, `"time":${i}`));
          const answer = parseLogText(risen.join('\n'));
          expect(answer.ok).toBe(true);
          expectClean(answer);
          const runs = answer.ok ? answer.runs : [];
          if (runs.some(({ trace }) => checkImportedTrace(trace).violations.length > 0)) broken++;
        },
      ),
      { numRuns: scaleCount(400) },
    );
    expect(broken).toBeGreaterThan(scaleMinimum(200));
  });

  testCases('objects with valid keys and arbitrary values', 2_000, async (numRuns) => {
    const anything = fc.oneof(
      fc.constantFrom('S1', 'S2', 'S3', 0, 1, '1.S1', '2.S3', null, true, [], {}, 1e300, -0),
      fc.constantFrom(...HOSTILE_TEXTS),
      fc.jsonValue({ maxDepth: 2 }),
    );
    const keys = [
      'peer',
      'time',
      'from',
      'to',
      'seq',
      'slot',
      'ballot',
      'value',
      'vote',
      'votes',
      'ok',
      'promised',
      'cleared',
      '__proto__',
    ];
    const line = fc.tuple(
      fc.constantFrom(...LINE_KINDS.map(({ name }) => name)),
      fc.dictionary(fc.constantFrom(...keys), anything, { maxKeys: 8 }),
    );
    const likely = line.map(([kind, fields]) => JSON.stringify({ ...base, ...fields, kind }));
    await fc.assert(
      fc.property(fc.array(likely, { minLength: 1, maxLength: 3 }), (lines) =>
        expectClean(parseLogText(lines.join('\n'))),
      ),
      { numRuns },
    );
  });

  testCases('texts', 2_000, async (numRuns) => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => expectClean(parseLogText(text))),
      {
        numRuns,
      },
    );
  });
});

test('a p1b that names a slot covers only that slot', () => {
  const p1b = { kind: 'p1b', peer: 0, from: 0, to: 1 };
  const vote = { kind: 'p2b', peer: 0, from: 0, to: 1, slot: 2, ballot: 3 };
  const traceOf = (slot: number) =>
    expectSingleTrace(
      read({ ...p1b, slot, ballot: 5 }, { kind: 'heartbeat', peer: 0, to: 1 }, vote),
    );
  expect(traceOf(1)).toMatchObject({ protocol: 'basic', steps: [{ position: 1 }, {}, {}] });
  expect(traceOf(0)).toMatchObject({ protocol: 'multi', steps: [{ position: null }, {}, {}] });
});

test('hostile values remain plain strings', () => {
  for (const value of HOSTILE_TEXTS) {
    const answer = read({ ...base, kind: 'accept', value });
    expect(expectSingleTrace(answer).steps).toMatchObject([{ value }]);
    expectClean(answer);
  }
});

test('a file of the maximum size is parsed and checked', { tags: ['slow'] }, () => {
  const lines = Array.from({ length: 58_000 }, (_, i) =>
    JSON.stringify({
      time: i,
      peer: 0,
      kind: 'p2a',
      from: 0,
      to: 1,
      slot: i,
      ballot: 0,
      value: 'x',
    }),
  );
  const text = lines.join('\n');
  expect(text.length).toBeLessThan(5 * 1024 * 1024);
  expect(text.length).toBeGreaterThan(4 * 1024 * 1024);
  const answer = parseLogText(text);
  expect(expectSingleTrace(answer).steps).toHaveLength(58_000);
  expect(checkImportedTrace(expectSingleTrace(answer)).violations).toEqual([]);
});

describe('the samples', () => {
  const [right = '', wrong = ''] = samples;

  test('are short enough to read, and every line of a server is read as an event', () => {
    for (const text of samples) {
      const lines = text.trimEnd().split('\n');
      expect(lines.length).toBeLessThanOrEqual(120);
      const { steps } = expectSingleTrace(parseLogText(text));
      expect(steps.map(({ line }) => line)).toEqual(
        lines.flatMap((line, index) => (line.includes('"peer"') ? index + 1 : [])),
      );
    }
  });

  test('of a correct implementation test every property and violate none', () => {
    const trace = expectSingleTrace(parseLogText(right));
    const { verdicts, violations, chosen } = checkImportedTrace(trace);
    expect(violations).toEqual([]);
    for (const { judged } of verdicts) expect(judged).toBeGreaterThan(0);
    expect(new Set(chosen.map(({ position }) => position))).toEqual(new Set([0, 1, 2]));
    // The interesting case: a vote is reported and adopted.
    expect(trace.steps.some(({ votes }) => votes && votes.length > 0)).toBe(true);
  });

  test('of an incorrect one report the broken promise first, citing the line of the promise', () => {
    const { violations } = checkImportedTrace(expectSingleTrace(parseLogText(wrong)));
    expect(violations.map(({ property }) => property)).toEqual([
      'SD-accept-guard',
      'SD-future',
      'SD-agreement',
    ]);
    const lines = wrong.split('\n');
    const [first] = violations;
    expect({ ...first, sentence: written(first.sentence) }).toMatchObject({
      line: 50,
      sentence: 'S2 accepts 1.S1 in instance 1, although it has promised 1.S3 (line 41).',
      because: [41],
    });
    expect(JSON.parse(lines[49] ?? '')).toMatchObject({
      kind: 'accepted',
      peer: 'S2',
      ballot: '1.S1',
    });
    expect(JSON.parse(lines[40] ?? '')).toMatchObject({
      kind: 'promise',
      peer: 'S2',
      ballot: '1.S3',
    });
    // The two runs are identical up to here.
    expect(lines.slice(0, 49)).toEqual(right.split('\n').slice(0, 49));
  });
});

test('the documentation’s examples parse, and it covers every kind of line', () => {
  const text = readFileSync(new URL('../../../../docs/trace-format.md', import.meta.url), 'utf8');
  const examples = [...text.matchAll(/```jsonl\n(.*?)```/gs)].map(([, example]) => example ?? '');
  expect(examples.length).toBeGreaterThan(1);
  for (const example of examples) {
    const answer = parseLogText(example);
    expect(answer).toMatchObject({ ok: true, lineStats: { unread: [] } });
    if (example.includes('"prepare"'))
      expect(checkImportedTrace(expectSingleTrace(answer)).violations).toEqual([]);
  }
  for (const { name } of LINE_KINDS) expect(text).toContain(`\`${name}\``);
});
