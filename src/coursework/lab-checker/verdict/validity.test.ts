import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkFiles } from '../checkFiles.ts';

const PEERS = [0, 1, 2];
const declare = (complete = true) => ({ kind: 'cluster', peers: 3, acceptors: 3, complete });
const start = (seq, value, peer = 0) => ({ kind: 'start', peer, seq, value });
const round = (seq, value) =>
  [
    { kind: 'promise', ballot: 1, vote: null },
    { kind: 'accepted', ballot: 1, value },
    { kind: 'decide', value },
  ].flatMap((line) => PEERS.map((peer) => ({ ...line, peer, seq })));
const toText = (lines) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');

function checkTexts(...texts) {
  const files = texts.map((text, i) => ({ name: `${i}.log`, text }));
  const outcome = checkFiles(files, {}, (_, match) => match());
  if (outcome.type !== 'checked') throw new Error(outcome.reason);
  return outcome.log.verdict.runs[0];
}
const check = (...lines) => checkTexts(toText(lines.flat()));

test('a decided value that nobody started gives a warning, and the verdict stays ok', () => {
  expect(check(declare(), start(0, 'plum'), round(0, 'lime'))).toMatchObject({
    verdict: 'ok',
    summary: 'No safety property is violated, except perhaps validity.',
    notes: [],
    validity: {
      status: 'warning',
      message:
        'Validity may be violated: lime is decided in instance 0 (line 9), but nobody started it there. That is a bug, unless the value is your library’s own no-op.',
      unstarted: { file: '0.log', line: 9, slot: 0, value: 'lime' },
    },
  });
});

test('the warning counts the instances that decide the value of another', () => {
  const instances = [0, 1, 2].flatMap((seq) => [start(seq, `v${seq}`), ...round(seq, 'v0')]);
  expect(check(declare(), instances).validity.message).toMatch(
    /v0 is decided in instance 1 .* In all, 2 instances/,
  );
});

test('a stray value is traced to the instance where it was started', () => {
  const starts = [start(0, 'fig'), start(1, 'plum')];
  expect(check(declare(), starts, round(0, 'plum'), round(1, 'plum')).validity.message).toBe(
    'Validity may be violated: plum is decided in instance 0 (line 10), but nobody started it there. It was started in instance 1 (line 3). Check whether a value or a vote is shared between instances.',
  );
});

test('values that land one instance late are a violation, with its cause', () => {
  const lines = [start(0, 'fig'), ...round(1, 'fig'), start(1, 'kiwi'), ...round(2, 'kiwi')];
  expect(check(declare(), lines)).toMatchObject({
    verdict: 'violation',
    summary:
      'SD-validity is violated on line 9: fig is decided in instance 1, but nobody started it there. It was started in instance 0 (line 2).',
    likelyCause: { code: 'sequence-number' },
    violations: [{ property: 'SD-validity', slot: 1, conflicts: [{ line: 2 }] }],
    validity: { status: 'violation', unstarted: { line: 9, slot: 1, value: 'fig' } },
  });
  expect(check(declare(false), lines).verdict).toBe('ok');
});

const LEADER_KINDS = { promise: 'p1b', accepted: 'p2b' };
const withLeader = (lines) =>
  lines.map((it) => ({ ...it, kind: LEADER_KINDS[it.kind] ?? it.kind }));

test.each([
  ['has lost an earlier instance', [start(0, 'a'), start(0, 'b'), ...round(0, 'b')], 'a'],
  ['has lost one that nobody has learned', [start(0, 'a'), ...round(0, 'b').slice(0, 6)], 'a'],
  ['may be that of a start without a value', [start(0), start(2, 'a'), ...round(0, 'b')], 'a'],
  ['wins several instances', [start(2, 'a'), ...round(3, 'a')], 'a'],
  ['is empty', [start(2, '-'), start(2, {})], {}],
])('a value in another instance gives only a warning if it %s', (_, lines, value) => {
  expect(check(declare(), lines, round(1, value))).toMatchObject({
    verdict: 'ok',
    validity: { status: 'warning' },
  });
});

test('a leader may put a value in any slot', () => {
  const lines = withLeader([start(2, 'a'), ...round(1, 'a')]);
  const withoutSlots = lines.map((it) => (it.kind === 'p1b' ? { ...it, seq: undefined } : it));
  for (const run of [lines, withoutSlots])
    expect(check(declare(), run)).toMatchObject({ verdict: 'ok', validity: { status: 'warning' } });
});

test('validity follows the starts of generated runs, and changes nothing else unless violated', async () => {
  const values = fc.constantFrom('a', 'b', { op: 'put' });
  const starts = fc.array(fc.tuple(fc.constantFrom(0, 1, undefined), values), { maxLength: 5 });
  const decisions = fc.array(fc.option(values), { minLength: 1, maxLength: 2 });
  const seen = new Set();
  await fc.assert(
    fc.property(starts, decisions, fc.boolean(), (started, decided, isComplete) => {
      const lines = [declare(isComplete), ...decided.flatMap((value, seq) => round(seq, value))];
      const wasStarted = (value, seq) =>
        started.some(([at = seq, it]) => at === seq && it === value);
      const isValid =
        decided.some((value) => value !== null) &&
        decided.every((value, seq) => value === null || wasStarted(value, seq));
      const isMisplaced = (value, seq) => {
        const origins = started.filter(([, it]) => it === value).map(([at]) => at);
        const winsOnce = decided.filter((it) => it === value).length === 1;
        // Every earlier instance has a decision, so a value that was started there has lost.
        return winsOnce && origins.length > 0 && origins.every((at) => at > seq);
      };
      const ifComplete = decided.some(isMisplaced) ? 'violation' : 'warning';
      const ifInvalid = isComplete ? ifComplete : 'unchecked';
      const ifStarted = isValid ? 'ok' : ifInvalid;
      const result = check(
        lines,
        started.map(([seq, value]) => start(seq, value)),
      );
      expect(result.validity.status).toBe(started.length === 0 ? 'unchecked' : ifStarted);
      const { verdict, notes, checked, unchecked } = check(lines);
      expect(result).toMatchObject(
        result.validity.status === 'violation'
          ? { verdict: 'violation', notes, checked: [...checked, 'SD-validity'], unchecked }
          : { verdict, notes, checked, unchecked },
      );
      seen.add(result.validity.status);
    }),
  );
  expect(seen.size).toBe(4);
});

test('a null among other decided values is named as exempt', () => {
  const starts = [start(0, 'a'), start(1, 'b')];
  expect(check(declare(), starts, round(0, null), round(1, 'b')).validity.message).toBe(
    'Validity holds: every decided value other than null in the log was started.',
  );
});

test('a run that decides only null gives a warning about the first decision', () => {
  const starts = [start(0, 'a'), start(1, 'b')];
  expect(check(declare(), starts, round(0, null), round(1, null))).toMatchObject({
    verdict: 'ok',
    validity: {
      status: 'warning',
      message: expect.stringContaining('every decision is null, as in instance 0 (line 10).'),
      unstarted: { line: 10, slot: 0, value: 'null' },
    },
  });
});

const VALID = [declare(), start(0, 'a'), ...round(0, 'a')];

test('a line that validity does not need may be unreadable', () => {
  for (const line of [{ kind: 'promise', peer: 1, seq: 'one', ballot: 1 }, start(1)])
    expect(check(VALID, line).validity.status).toBe('ok');
});

test('a start without a value excuses only the decisions of its instance', () => {
  expect(check(VALID, start(1), round(1, 'b'), round(2, 'c')).validity).toMatchObject({
    status: 'warning',
    unstarted: { slot: 2, value: 'c' },
  });
});

test('a decision that may come from the previous run gives no warning', () => {
  const [late] = round(1, 'b').slice(-1);
  const previous = [declare(), start(1, 'b'), ...round(1, 'b').slice(0, -1)];
  const files = [{ name: '0.log', text: toText([...previous, ...VALID, late]) }];
  const { runs } = checkFiles(files, {}, (_, match) => match()).log.verdict;
  expect(runs.map(({ validity }) => validity.message)).toEqual([
    expect.stringContaining('Validity holds'),
    'Validity was not checked, because some decisions may belong to the previous run.',
  ]);
});

const fixture = (name) => readFileSync(new URL(`../fixtures/${name}`, import.meta.url), 'utf8');
const withId = (lines) => toText(lines.map((line) => ({ ...line, cluster: 'c' })));

test.each([
  ['no "start" line', [toText([declare(), ...round(0, 'a')])]],
  ['no "start" line with a value', [toText([declare(), start(0), ...round(0, 'a')])]],
  ['no decided value', [toText([declare(), start(0, 'a'), ...round(0, 'a').slice(0, 3)])]],
  ['"start" on line 12 shows no value', [toText([...VALID, start(1), ...round(1, 'b')])]],
  ['line 12 could not be read', [toText([...VALID, { kind: 'decide', peer: 1, seq: 'one' }])]],
  ['line 12 could not be read', [toText([...VALID, { kind: 'decide', peer: 1, value: 'b' }])]],
  ['line 12 could not be read', [toText([...VALID, { kind: 'setled', peer: 1, seq: 1 }])]],
  ['line 12 shows no value', [toText([...VALID, { kind: 'decide', peer: 1, seq: 1 }])]],
  ['end of the log', [`${toText(VALID)}{"kind":"decide","peer":1,"seq":1,"value":"z`]],
  [
    'every decision in the log is null',
    [toText([declare(false), start(0, 'a'), ...round(0, null)])],
  ],
  ['DSLabs', [fixture('dslabs-stale-read.log')]],
  ['may be missing', [toText([declare(), start(0, 'b'), start(-5, 'a'), ...round(0, 'a')])]],
  [
    'may be missing',
    [withId([declare(), ...round(0, 'a')]), `${withId([start(0, 'b', 1)])}{"kind":"sta`],
  ],
])('validity is not checked, with the reason: %s', (reason, texts) => {
  expect(checkTexts(...texts).validity).toEqual({
    status: 'unchecked',
    message: expect.stringMatching(new RegExp(`^Validity was not checked, because .*${reason}`)),
    unstarted: null,
  });
});
