import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  anyRun,
  createKvRun,
  createStartRun,
  getByteSize,
  HOSTILE_TEXTS,
  roundTripUtf8,
} from '#testing/engine/export/runs.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { getFinalSnapshot, type RecordedRun } from '../recordedRun.ts';
import { digestItfStates } from './digest.testkit.ts';
import { ITF_VARIABLES, snapshotToItfState } from './projection.ts';
import { type ItfTrace, isPaxoscopeItf, parseItf } from './read.ts';
import {
  decodeItf,
  encodeItf,
  type ItfCollection,
  type ItfMap,
  type ItfRecord,
  type ItfValue,
  itfMap,
  itfRecord,
  itfSet,
  itfTuple,
  toCanonicalItfString,
} from './values.ts';
import { writeItf } from './write.ts';

function traceIn(text: string): ItfTrace {
  const read = parseItf(roundTripUtf8(text));
  if (!read.ok) throw new Error(`${read.pointer}: ${read.reason}`);
  return read.trace;
}

const statesOf = ({ initial, steps }: RecordedRun) =>
  [initial, ...steps.map(({ after }) => after)].map(snapshotToItfState);

describe('a run written as ITF', () => {
  test('reads back as the same states, runs of both protocols', async () => {
    let states = 0;
    await fc.assert(
      fc.property(anyRun, (run) => {
        const { text, told, of } = writeItf(run);
        const trace = traceIn(text);
        expect(isPaxoscopeItf(trace)).toBe(true);
        expect(trace.states).toHaveLength(told + 1);
        expect(of).toBe(run.steps.length);
        expect(digestItfStates(trace.states)).toBe(
          digestItfStates(statesOf(run).slice(0, told + 1)),
        );
        states += trace.states.length;
      }),
      { numRuns: scaleCount(100) },
    );
    expect(states).toBeGreaterThan(scaleMinimum(2_500));
  });

  test('holds promises, votes, decisions, messages and what is chosen', () => {
    const run = createStartRun('apple');
    const trace = traceIn(writeItf(run).text);
    expect(trace.vars).toEqual(ITF_VARIABLES);
    const end = trace.states.at(-1);
    const ballot = itfTuple(1n, 'S1');
    const everywhere = (held: ItfValue) =>
      itfMap(['S1', 'S2', 'S3'].map((name) => [itfTuple(name, 0n), held] as const));
    expect(end?.get('promised')).toEqual(everywhere(ballot));
    expect(end?.get('votes')).toEqual(everywhere(itfRecord({ ballot, value: 'apple' })));
    expect(end?.get('decided')).toEqual(everywhere('apple'));
    expect(end?.get('chosen')).toEqual(
      itfMap([[0n, itfSet([itfRecord({ ballot, value: 'apple' })])]]),
    );
    expect(end?.get('messages')).toEqual(itfSet([]));
    const sent = trace.states[1]?.get('messages') as ItfCollection;
    expect(sent.items).toHaveLength(2);
    const { fields } = sent.items[0] as ItfRecord;
    expect(fields.get('from')).toBe('S1');
    expect(fields.get('message')).toEqual(
      itfRecord({ seq: 0n, done: -1n, kind: 'prepare', ballot }),
    );
  });

  test('records the leader and one promise per server in Multi-Paxos', () => {
    const run = createKvRun('v', 'multi');
    const end = traceIn(writeItf(run).text).states.at(-1);
    const leaders = end?.get('leading') as ItfCollection;
    expect(leaders.items).toHaveLength(1);
    const promised = end?.get('promised') as ItfMap;
    expect(promised.pairs.map(([name]) => name)).toEqual(['S1', 'S2', 'S3']);
    expect(getFinalSnapshot(run).facts.calls).toHaveLength(3);
  });

  test('a crashed server counts with its disk, and a lost disk with nothing', () => {
    const run = createStartRun('apple');
    const { world } = getFinalSnapshot(run);
    const down = (disk: 'kept' | 'lost') => {
      const nodes = world.nodes.map((node) =>
        node.address === 2
          ? {
              ...node,
              status: 'crashed' as const,
              state: null,
              disk: disk === 'kept' ? (node.state as never) : null,
            }
          : node,
      );
      return snapshotToItfState({ ...getFinalSnapshot(run), world: { ...world, nodes } }).get(
        'promised',
      ) as ItfMap;
    };
    expect(down('kept').pairs).toHaveLength(3);
    expect(down('lost').pairs).toHaveLength(2);
  });
});

describe('any text is handled:', () => {
  test.each(HOSTILE_TEXTS.map((value) => [JSON.stringify(value), value]))('%s', (_shown, value) => {
    for (const run of [createStartRun(value), createKvRun(value, 'multi')]) {
      const { text, told, of } = writeItf(run);
      expect(told).toBe(of);
      expect(digestItfStates(traceIn(text).states)).toBe(digestItfStates(statesOf(run)));
    }
    expect(Object.keys(Object.prototype)).toEqual([]);
  });

  test('a megabyte value is truncated with its length, and different values stay different', () => {
    const [one, other] = ['a', 'b'].map((last) => createStartRun('x'.repeat(999_999) + last));
    const written = writeItf(one as RecordedRun);
    expect(getByteSize(written)).toBeLessThan(100_000);
    expect(written.text).toContain('(1\u00a0000\u00a0000 characters, ');
    expect(written.text).not.toBe(writeItf(other as RecordedRun).text);
  });
});

test('overflow is dropped from the end, and the rest is complete', () => {
  const run = createStartRun('apple');
  const whole = writeItf(run);
  expect(whole.told).toBe(run.steps.length);
  const cut = writeItf(run, getByteSize(whole) - 1_000);
  expect(cut.told).toBeLessThan(whole.told);
  expect(cut.told).toBeGreaterThan(0);
  expect(getByteSize(cut)).toBeLessThanOrEqual(getByteSize(whole) - 1_000);
  expect(traceIn(cut.text).meta).toMatchObject({ told: cut.told, of: whole.of });
  expect(writeItf(run, 2_001)).toEqual({ text: '', told: 0, of: whole.of });
});

// ---- values ----------------------------------------------------------------------------------------------------------

const fieldName = fc
  .string({ maxLength: 8 })
  .filter(
    (name) => !name.startsWith('#') && !['__proto__', 'constructor', 'prototype'].includes(name),
  );

const { value: anyValue } = fc.letrec<{ value: ItfValue }>((tie) => {
  const items = fc.array(tie('value'), { maxLength: 4 });
  return {
    value: fc.oneof(
      { maxDepth: 4 },
      fc.boolean(),
      fc.string(),
      fc.bigInt({ min: -(10n ** 39n), max: 10n ** 39n }),
      fc.record({ kind: fc.constantFrom('list', 'tup', 'set'), items }),
      items.map((keys) => {
        const unique = new Map(keys.map((key) => [toCanonicalItfString(key), key]));
        return itfMap([...unique.values()].map((key, i) => [key, keys[i] ?? key]));
      }),
      fc.dictionary(fieldName, tie('value'), { maxKeys: 4 }).map(itfRecord),
    ),
  };
});

describe('values', () => {
  test('round-trip', async () => {
    await fc.assert(
      fc.property(anyValue, (value) => {
        const back = decodeItf(JSON.parse(JSON.stringify(encodeItf(value))), '');
        expect(toCanonicalItfString(back)).toBe(toCanonicalItfString(value));
      }),
      { numRuns: 1_000 },
    );
  });

  test('order matters in a list, but not in a set, map or record', () => {
    const same = (a: ItfValue, b: ItfValue) => toCanonicalItfString(a) === toCanonicalItfString(b);
    expect(same(itfSet([1n, 2n, 2n]), itfSet([2n, 1n]))).toBe(true);
    expect(
      same(
        itfMap([
          [1n, 'a'],
          [2n, 'b'],
        ]),
        itfMap([
          [2n, 'b'],
          [1n, 'a'],
        ]),
      ),
    ).toBe(true);
    expect(same(itfRecord({ a: 1n, b: 2n }), itfRecord({ b: 2n, a: 1n }))).toBe(true);
    expect(same(itfTuple(1n, 2n), itfTuple(2n, 1n))).toBe(false);
    expect(same(itfTuple(1n), itfSet([1n]))).toBe(false);
    expect(same('1', 1n)).toBe(false);
  });
});

describe('any file is read or rejected without throwing:', () => {
  const file = (over: object) => JSON.stringify({ vars: ['x'], states: [{ x: 1 }], ...over });

  test.each<[string, string, string]>([
    ['', '', 'not JSON'],
    ['[]', '', 'expected a trace, an object, found a list'],
    [file({ vars: 'x' }), '/vars', 'expected a list, found "x"'],
    [file({ vars: ['x', 'x'] }), '/vars/0', ''],
    [file({ states: [] }), '/states', 'expected at least one state'],
    [file({ states: [{ y: 1 }] }), '/states/0', 'missing variable "x"'],
    [file({ states: [{ x: null }] }), '/states/0/x', 'expected a value, found null'],
    [file({ states: [{ x: 0.5 }] }), '/states/0/x', 'expected an integer'],
    [file({ states: [{ x: { '#bigint': '1e3' } }] }), '/states/0/x/#bigint', 'expected the digits'],
    [file({ states: [{ x: { '#set': 1 } }] }), '/states/0/x/#set', 'expected a list'],
    [
      file({
        states: [
          {
            x: {
              '#map': [
                [1, 2],
                [1, 3],
              ],
            },
          },
        ],
      }),
      '/states/0/x/#map/1',
      'duplicate key',
    ],
    [
      file({ states: [{ x: { '#unserializable': 'Nat' } }] }),
      '/states/0/x/#unserializable',
      'values of',
    ],
    [file({ states: [{ x: { '#a': 1, b: 2 } }] }), '/states/0/x/#a', 'no field of a record'],
    ['{"vars":["x"],"states":[{"x":{"__proto__":1}}]}', '/states/0/x/__proto__', 'the key'],
    [
      `{"vars":["x"],"states":[{"x":${'['.repeat(40)}${']'.repeat(40)}}]}`,
      '',
      'expected at most 32',
    ],
  ])('%s', (text, pointer, reason) => {
    const read = parseItf(text);
    expect(read).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
    if (!read.ok && pointer !== '/vars/0') expect(read.pointer).toBe(pointer);
  });

  test('corrupted files', async () => {
    const { text } = writeItf(createStartRun('apple'));
    const mutation = fc.tuple(
      fc.nat({ max: text.length }),
      fc.nat({ max: 12 }),
      fc.string({ maxLength: 6 }),
    );
    let [good, bad] = [0, 0];
    await fc.assert(
      fc.property(mutation, ([at, length, put]) => {
        const read = parseItf(text.slice(0, at) + put + text.slice(at + length));
        if (read.ok) good++;
        else {
          bad++;
          expect(read.reason).toMatch(/^[^\n\r]{1,300}$/);
        }
      }),
      { numRuns: scaleCount(3_000) },
    );
    expect(bad).toBeGreaterThan(scaleMinimum(1_000));
    expect(good).toBeGreaterThan(scaleMinimum(10));
    expect(Object.keys(Object.prototype)).toEqual([]);
  });
});

test('the documentation covers every variable', () => {
  const text = readFileSync(new URL('../../../../docs/exports.md', import.meta.url), 'utf8');
  for (const name of ITF_VARIABLES) expect(text).toContain(`| \`${name}\` |`);
});
