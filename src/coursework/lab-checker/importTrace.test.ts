import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeItf } from '#engine/export/itf/write';
import {
  expectSingleTrace,
  importTraceText,
} from '#testing/coursework/lab-checker/logLines.testkit';
import { anyRun, createStartRun } from '#testing/engine/export/runs.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { randomWalk, toItf } from './abstractPaxos.testkit.ts';
import { checkImportedTrace } from './properties/checkTrace.ts';

test('imports an implementation’s log', () => {
  const sample = new URL('../../../public/foreign/wrong.jsonl', import.meta.url);
  expect(importTraceText(readFileSync(sample, 'utf8'))).toMatchObject({
    ok: true,
    runs: [{ trace: { unit: 'line' } }],
  });
  expect(importTraceText('{"kind":"x"}')).toMatchObject({ ok: false, line: 1 });
});

test('imports a model checker’s states, on one line or many', () => {
  const text = toItf(randomWalk(1, null));
  for (const file of [text, JSON.stringify(JSON.parse(text), null, 2)])
    expect(importTraceText(file)).toMatchObject({
      ok: true,
      runs: [{ trace: { unit: 'state' } }],
    });
});

test('an unsupported state trace is rejected with a reason', () => {
  const ours = writeItf(createStartRun('x')).text.replace(
    '"source":"Paxoscope"',
    '"source":"another"',
  );
  expect(importTraceText(ours)).toEqual({
    ok: false,
    line: 0,
    reason:
      '/vars: missing maxBal, maxVBal, maxVal, msgs: only traces of abstract Paxos can be shown',
  });
  expect(importTraceText('{"vars":["x"],"states":[]}')).toMatchObject({
    reason: '/states: expected at least one state',
  });
  expect(importTraceText('{"vars":["x"],"states":[}')).toMatchObject({
    reason: expect.stringContaining('not JSON'),
  });
});

/** Converts a value as TLC's JSON module does, without sets or types. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const held = value as Record<string, unknown>;
  if (held['#bigint'] !== undefined) return Number(held['#bigint']);
  if (held['#set'] !== undefined) return plain(held['#set']);
  const fields = (held['#map'] as [string, unknown][] | undefined) ?? Object.entries(held);
  return Object.fromEntries(fields.map(([key, it]) => [key, plain(it)]));
}

const checkedLines = (text: string) => {
  const { steps } = expectSingleTrace(importTraceText(text));
  const { violations } = checkImportedTrace(expectSingleTrace(importTraceText(text)));
  return [steps.length, violations.map(({ property, line }) => [property, line])];
};

test('TLC’s traces and Quint’s field names import like Apalache’s', { tags: ['slow'] }, () => {
  for (const mutant of [null, 'votes below its promise'] as const) {
    const text = toItf(randomWalk(3, mutant));
    const states = (JSON.parse(text).states as object[]).map((state) => {
      const { '#meta': _meta, ...variables } = plain(state) as Record<string, unknown>;
      return variables;
    });
    const expected = checkedLines(text);
    const numbered = { state: states.map((state, i) => [i + 1, state]).reverse(), action: [] };
    expect(checkedLines(JSON.stringify(numbered))).toEqual(expected);
    const wrapped = { counterexample: numbered, vars: Object.keys(states[0]) };
    expect(checkedLines(JSON.stringify(wrapped))).toEqual(expected);
    expect(checkedLines(JSON.stringify(states))).toEqual(expected);
    const ofQuint = text.replaceAll('"acc":', '"acceptor":').replaceAll('"val":', '"value":');
    expect(checkedLines(ofQuint)).toEqual(expected);
  }
});

test('runs exported as ITF import without violations', { tags: ['slow'] }, async () => {
  let chosen = 0;
  await fc.assert(
    fc.property(anyRun, (run) => {
      const judgement = checkImportedTrace(expectSingleTrace(importTraceText(writeItf(run).text)));
      expect(judgement.violations).toEqual([]);
      chosen += judgement.chosen.length;
    }),
    { numRuns: scaleCount(60) },
  );
  expect(chosen).toBeGreaterThan(scaleMinimum(20));
});
