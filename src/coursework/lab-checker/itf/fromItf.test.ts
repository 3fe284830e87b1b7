import { describe, expect, test } from 'vitest';
import { type ItfTrace, parseItf } from '#engine/export/itf/read';
import { writeItf } from '#engine/export/itf/write';
import { expectSingleTrace } from '#testing/coursework/lab-checker/logLines.testkit';
import { createStartRun } from '#testing/engine/export/runs.testkit';
import { type Mutant, randomWalk, toItf, violatesAgreement } from '../abstractPaxos.testkit.ts';
import { checkImportedTrace } from '../properties/checkTrace.ts';
import type { ImportedTrace } from '../trace.ts';
import { importAbstractPaxosItf } from './fromItf.ts';

function traceIn(text: string): ItfTrace {
  const read = parseItf(text);
  if (!read.ok) throw new Error(`${read.pointer}: ${read.reason}`);
  return read.trace;
}

function importedIn(text: string): ImportedTrace {
  return expectSingleTrace(importAbstractPaxosItf(traceIn(text)));
}

/** Builds a file in which each state adds the given messages. */
function fileOf(...fresh: object[][]): string {
  const all = (value: unknown) => ({ '#map': ['a1', 'a2', 'a3'].map((acc) => [acc, value]) });
  const states = fresh.map((_, i) => ({
    maxBal: all(-1),
    maxVBal: all({ '#bigint': '-1' }),
    maxVal: all('None'),
    msgs: { '#set': fresh.slice(0, i + 1).flat() },
  }));
  return JSON.stringify({ vars: ['maxBal', 'maxVBal', 'maxVal', 'msgs'], states });
}

describe('a trace of abstract Paxos', () => {
  test('is converted to protocol steps', () => {
    const trace = importedIn(
      fileOf(
        [],
        [{ type: '1a', bal: { '#bigint': '1' } }],
        [{ type: '1b', acc: 'a2', bal: 1, mbal: -1, mval: 'None' }],
        [{ type: '1b', acc: 'a3', bal: 1, mbal: 0, mval: 'v' }],
        [{ type: '2a', bal: 1, val: 'v' }],
        [{ type: '2b', acc: 'a2', bal: 1, val: 'v' }],
      ),
    );
    expect(trace).toMatchObject({
      protocol: 'basic',
      peers: 3,
      names: ['a1', 'a2', 'a3'],
      unit: 'state',
    });
    const ballot = { round: 1, server: 0 };
    expect(trace.steps).toMatchObject([
      { line: 1, at: 0, act: 'prepare', kind: '1a', peer: 0, from: null, to: null, ballot },
      { line: 2, act: 'promise', peer: 2, from: 2, to: null, ballot, votes: [] },
      {
        line: 3,
        act: 'promise',
        peer: 3,
        votes: [{ position: 0, ballot: { round: 0 }, value: 'v' }],
      },
      { line: 4, act: 'accept', peer: 0, position: 0, value: 'v' },
      { line: 5, act: 'accepted', kind: '2b', peer: 2, value: 'v' },
    ]);
  });

  test('accepts Quint’s names and variants, numeric values, and records for functions', () => {
    const phase = (tag: string, value: object) => ({ tag, value });
    const file = {
      vars: ['paxos::maxBal', 'paxos::maxVBal', 'paxos::maxVal', 'paxos::msgs'],
      states: [
        {
          'paxos::maxBal': { p: -1, q: -1 },
          'paxos::maxVBal': { p: -1, q: -1 },
          'paxos::maxVal': { p: 0, q: 0 },
          'paxos::msgs': {
            '#set': [phase('Phase2b', { acc: 'q', bal: 0, val: 7 }), phase('Phase1a', { bal: 0 })],
          },
        },
      ],
    };
    const { steps, names } = importedIn(JSON.stringify(file));
    expect(names).toEqual(['p', 'q']);
    expect(steps).toMatchObject([
      { act: 'prepare', kind: '1a' },
      { act: 'accepted', peer: 2, value: '7' },
    ]);
  });

  test.each<[string, string, string]>([
    [
      'other variables',
      JSON.stringify({ vars: ['x'], states: [{ x: 1 }] }),
      '/vars: missing maxBal, maxVBal, maxVal, msgs',
    ],
    [
      'a message of no type',
      fileOf([{ type: '3a' }]),
      '/states/0/msgs: expected messages of the types 1a, 1b, 2a, 2b',
    ],
    [
      'no ballot',
      fileOf([{ type: '1a', bal: 'x' }]),
      '/states/0/msgs: expected "bal": a ballot number from 0',
    ],
    [
      'no acceptor',
      fileOf([{ type: '2b', acc: 'z', bal: 0, val: 'v' }]),
      '/states/0/msgs: expected "acc": one of a1, a2, a3',
    ],
    ['no value', fileOf([{ type: '2a', bal: 0 }]), '/states/0/msgs: missing "val"'],
    [
      'messages that are no set',
      fileOf([]).replace('{"#set":[]}', '[]'),
      '/states/0/msgs: expected a set',
    ],
  ])('is rejected for %s', (_what, file, reason) => {
    expect(importAbstractPaxosItf(traceIn(file))).toEqual({
      ok: false,
      line: 0,
      reason: expect.stringContaining(reason),
    });
  });

  test('is rejected when a message disappears', () => {
    const file = JSON.parse(fileOf([{ type: '1a', bal: 0 }], [])) as { states: { msgs: object }[] };
    (file.states[1] as { msgs: object }).msgs = { '#set': [{ type: '1a', bal: 1 }] };
    const read = importAbstractPaxosItf(traceIn(JSON.stringify(file)));
    expect(read).toMatchObject({ reason: expect.stringContaining('a message is gone') });
  });

  test('is distinguished from Paxoscope’s own ITF export', () => {
    expect(importAbstractPaxosItf(traceIn(writeItf(createStartRun('x')).text))).toMatchObject({
      reason: expect.stringContaining('only traces of abstract Paxos'),
    });
  });
});

describe('checking random walks of the model:', { tags: ['slow'] }, () => {
  test('the correct algorithm violates nothing', () => {
    let chosen = 0;
    for (let seed = 0; seed < 120; seed++) {
      const states = randomWalk(seed, null);
      const judgement = checkImportedTrace(importedIn(toItf(states)));
      expect(judgement.violations).toEqual([]);
      expect(violatesAgreement(states.at(-1) as Parameters<typeof violatesAgreement>[0])).toBe(
        false,
      );
      chosen += judgement.chosen.length;
    }
    expect(chosen).toBeGreaterThan(60);
  });

  // The bug's direct violation is reported before its consequences.
  test.each<[Mutant, string]>([
    ['ignores votes', 'SD-P2c'],
    ['hides its vote', 'SD-no-invention'],
    ['votes below its promise', 'SD-accept-guard'],
    ['forgets its promise', 'SD-promise-monotone'],
    ['asks twice', 'SD-one-value-per-n'],
    ['quorum of one', 'SD-quorum-distinct'],
  ])('a model that %s violates %s', (mutant, property) => {
    let [found, splits, foundSplits] = [0, 0, 0];
    for (let seed = 0; seed < 80; seed++) {
      const states = randomWalk(seed, mutant);
      const { violations } = checkImportedTrace(importedIn(toItf(states)));
      const ids = violations.map((violation) => violation.property);
      if (ids.includes(property)) found++;
      const split = violatesAgreement(states.at(-1) as Parameters<typeof violatesAgreement>[0]);
      if (split) splits++;
      // If two values are chosen, an earlier violation always explains why.
      if (split && ids[0] !== undefined && ids.includes('SD-agreement')) foundSplits++;
    }
    expect(found).toBeGreaterThan(10);
    expect(foundSplits).toBe(splits);
  });
});
