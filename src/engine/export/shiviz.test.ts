import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatAddress } from '#simulator/address';
import {
  anyRun,
  createStartRun,
  describeByRuleIds,
  getByteSize,
  HOSTILE_TEXTS,
  recordRun,
  roundTripUtf8,
} from '#testing/engine/export/runs.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { iterateSteps, type RecordedRun } from './recordedRun.ts';
import {
  findShiVizErrors,
  happenedBefore,
  type LoggedEvent,
  parseShiViz,
} from './shiviz.testkit.ts';
import { writeShiViz } from './shiviz.ts';

const logOf = (run: RecordedRun, describeStep = describeByRuleIds) =>
  parseShiViz(roundTripUtf8(writeShiViz(run, describeStep).text));

test('the log of any run is valid for ShiViz', { tags: ['slow'] }, async () => {
  let events = 0;
  await fc.assert(
    fc.property(anyRun, (run) => {
      const log = logOf(run);
      expect(findShiVizErrors(log)).toEqual([]);
      const { nodes, clerks } = run.initial.world;
      const hosts = [...nodes, ...clerks].map(({ address }) => formatAddress(address));
      expect([...new Set(log.map(({ host }) => host))].sort()).toEqual(hosts.sort());
      const atNodes = run.steps.filter(({ outcome }) => outcome.node !== null).length;
      expect(log.length).toBeGreaterThanOrEqual(atNodes + hosts.length);
      events += log.length;
    }),
    { numRuns: scaleCount(100) },
  );
  expect(events).toBeGreaterThan(scaleMinimum(2_000));
});

/** Finds an event by its description. */
function eventOf(log: readonly LoggedEvent[], text: string): LoggedEvent {
  const found = log.filter(({ event }) => event.endsWith(`: ${text}`));
  expect(found).toHaveLength(1);
  return found[0] as LoggedEvent;
}

test('every send is a cause of its receipt', { tags: ['slow'] }, async () => {
  let received = 0;
  await fc.assert(
    fc.property(anyRun, (run) => {
      const senders = new Map<number, string | undefined>();
      const originals = new Map<number, number>();
      const numbers = new Map([...iterateSteps(run)].map((step, i) => [step.event, `${i}`]));
      const log = logOf(run, ({ event }) => numbers.get(event) ?? '');
      for (const { event, outcome } of iterateSteps(run)) {
        for (const { wire: envelope } of outcome.posted) {
          if (outcome.node !== null) senders.set(envelope.id, numbers.get(event));
          else if (event.type === 'duplicate') originals.set(envelope.id, event.wire);
        }
        const { ended } = outcome;
        if (ended?.how !== 'received') continue;
        let { id } = ended.wire;
        while (originals.has(id)) id = originals.get(id) as number;
        const sender = senders.get(id);
        if (sender === undefined) continue;
        received++;
        const here = numbers.get(event) as string;
        expect(happenedBefore(eventOf(log, sender), eventOf(log, here))).toBe(true);
      }
    }),
    { numRuns: 40 },
  );
  expect(received).toBeGreaterThan(300);
});

test('a manual duplicate has exactly the causes of its original', () => {
  const copied = { kind: 'prepare', to: 'S2' };
  const start = { peer: 'S1', seq: 0, value: 'x' };
  const run = recordRun(
    scenario([{ start }, { start: { ...start, seq: 1 } }, { duplicate: copied }, { run: 20 }]),
  );
  const log = logOf(run, ({ outcome }) => `${outcome.ended?.wire.id ?? '-'}`);
  const [original, copy] = [1, 5].map((id) => eventOf(log, `${id}`));
  expect(original?.clock.get('S1')).toBe(2);
  expect(copy?.clock.get('S1')).toBe(2);
  expect(copy?.host).toBe('S2');
});

test('concurrent events are not causes', () => {
  const script = [
    { start: { peer: 'S1', seq: 0, value: 'x' } },
    { start: { peer: 'S2', seq: 0, value: 'y' } },
    { kill: 'S3' },
  ];
  const run = recordRun(scenario(script));
  const log = logOf(run, ({ event }) => ('node' in event ? `${event.type} S${event.node}` : ''));
  const [one, other, crash] = ['call S1', 'call S2', 'crash S3'].map((text) => eventOf(log, text));
  const all = [one, other, crash] as LoggedEvent[];
  for (const a of all) for (const b of all) expect(happenedBefore(a, b)).toBe(false);
  expect(crash?.host).toBe('S3');
});

test('a server that messages itself before anything has happened', () => {
  const lone = { protocol: 'multi', peers: 1, toSelf: 'message' };
  const run = recordRun(scenario([{ run: 50 }], lone));
  expect(run.initial.world.wires.length).toBeGreaterThan(0);
  expect(findShiVizErrors(logOf(run))).toEqual([]);
});

describe('any text is handled:', () => {
  test.each(HOSTILE_TEXTS.map((value) => [JSON.stringify(value), value]))('%s', (_shown, value) => {
    const run = createStartRun('x');
    const log = logOf(run, () => value);
    expect(findShiVizErrors(log)).toEqual([]);
    expect(log).toHaveLength(3 + run.steps.filter(({ outcome }) => outcome.node !== null).length);
    for (const { event } of log) expect(event).toMatch(/^[\d.]+ ms: /);
  });
});

test('overflow is dropped from the end, and the rest is still a log', () => {
  const run = createStartRun('x');
  const whole = writeShiViz(run, describeByRuleIds);
  const cut = writeShiViz(run, describeByRuleIds, getByteSize(whole) - 200);
  expect(whole.told).toBe(run.steps.length);
  expect(cut.told).toBeLessThan(whole.told);
  expect(getByteSize(cut)).toBeLessThanOrEqual(getByteSize(whole) - 200);
  expect(findShiVizErrors(parseShiViz(cut.text))).toEqual([]);
  expect(getByteSize(writeShiViz(run, () => 'x'.repeat(1_000_000)))).toBeLessThan(50_000);
  expect(writeShiViz(run, describeByRuleIds, 10)).toEqual({ text: '', told: 0, of: whole.of });
});

describe('the validator itself rejects', () => {
  const lines = (...entries: [string, object][]) =>
    `(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n${entries.map(([host, clock]) => `e\n${host} ${JSON.stringify(clock)}`).join('\n')}`;

  test.each<[string, [string, object][], string]>([
    ['a clock without its host', [['a', { b: 1 }]], 'a is missing'],
    ['a first time that is not 1', [['a', { a: 2 }]], 'event 1 of a has time 2'],
    [
      'a gap',
      [
        ['a', { a: 1 }],
        ['a', { a: 3 }],
      ],
      'event 2 of a has time 3',
    ],
    [
      'a time twice',
      [
        ['a', { a: 1 }],
        ['a', { a: 1 }],
      ],
      'event 2 of a has time 1',
    ],
    ['a stranger', [['a', { a: 1, b: 1 }]], 'e: unknown host b'],
    [
      'a time out of range',
      [
        ['a', { a: 1, b: 2 }],
        ['b', { b: 1 }],
      ],
      'e: b has no time 2',
    ],
    [
      'a cause without its own causes',
      [
        ['a', { a: 1 }],
        ['b', { a: 1, b: 1 }],
        ['c', { b: 1, c: 1 }],
      ],
      'e: knows b but not what it knew of a',
    ],
  ])('%s', (_what, entries, objection) => {
    expect(findShiVizErrors(parseShiViz(lines(...entries)))).toContain(objection);
  });

  test('a file without events, or without the three groups', () => {
    expect(() => parseShiViz(lines())).toThrow('captures no event');
    expect(() => parseShiViz('(?<event>.*)\n\nx')).toThrow('no groups');
  });
});
