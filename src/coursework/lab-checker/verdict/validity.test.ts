import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkFiles } from '../checkFiles';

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

test('validity follows the starts of generated runs, and changes nothing else', () => {
  const values = fc.constantFrom('a', 'b', { op: 'put' });
  const starts = fc.array(fc.tuple(fc.constantFrom(0, 1, undefined), values), { maxLength: 5 });
  const decisions = fc.array(fc.option(values), { minLength: 1, maxLength: 2 });
  const seen = new Set();
  fc.assert(
    fc.property(starts, decisions, fc.boolean(), (started, decided, isComplete) => {
      const lines = [declare(isComplete), ...decided.flatMap((value, seq) => round(seq, value))];
      const isValid = decided.every(
        (value, seq) =>
          value === null || started.some(([at = seq, it]) => at === seq && it === value),
      );
      const ifInvalid = isComplete ? 'warning' : 'unchecked';
      const ifStarted = isValid ? 'ok' : ifInvalid;
      const result = check(
        lines,
        started.map(([seq, value]) => start(seq, value)),
      );
      expect(result.validity.status).toBe(started.length === 0 ? 'unchecked' : ifStarted);
      const { verdict, notes, checked, unchecked } = check(lines);
      expect(result).toMatchObject({ verdict, notes, checked, unchecked });
      seen.add(result.validity.status);
    }),
  );
  expect(seen.size).toBe(3);
});

test('a decided null is named as exempt', () => {
  expect(check(declare(), start(0, 'a'), round(0, null)).validity.message).toBe(
    'Validity holds: every decided value other than null in the log was started.',
  );
});

const fixture = (name) => readFileSync(new URL(`../fixtures/${name}`, import.meta.url), 'utf8');
const withId = (lines) => toText(lines.map((line) => ({ ...line, cluster: 'c' })));

test.each([
  ['no "start" line', [toText([declare(), ...round(0, 'a')])]],
  ['no "start" line with a value', [toText([declare(), start(0), ...round(0, 'a')])]],
  ['no decided value', [toText([declare(), start(0, 'a'), ...round(0, 'a').slice(0, 3)])]],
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
