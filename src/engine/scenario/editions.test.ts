import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { runToVerdict } from './verdict.ts';

// Whole clusters under edition 2, and under edition 1, whose runs must replay unchanged.

const LED = { until: { when: { not: { leader: null } }, within: 3000 } };

const verdict = (edition: 1 | 2, script: readonly unknown[], clerks = 0) =>
  runToVerdict(scenario(script, { protocol: 'multi', edition, clerks })).verdict;

test('two commands with the same text, each submitted to all servers, get two slots', () => {
  const toAll = ['S1', 'S2', 'S3'].map((peer) => ({ propose: { peer, value: 'inc' } }));
  const executed = (is: number) => [
    ...[LED, ...toAll, { run: 30 }, ...toAll, { run: 200 }],
    { expect: { executed: { peer: 'S1', is } } },
  ];
  expect([verdict(1, executed(1)), verdict(2, executed(2))]).toEqual(['pass', 'pass']);
});

describe('one of two live servers has lost its disk', () => {
  const call = (clerk: string, value: string, wait?: number) => ({
    call: { clerk, op: 'append', key: 'k', value, ...(wait && { wait }) },
  });
  const script = [
    LED,
    ...['0', '1', '2'].map((value) => call('C1', value, 3000)),
    ...[{ run: 1000 }, { kill: { peer: 'S3', storage: 'lost' } }, { run: 100 }],
    ...[{ restart: { peer: 'S3', storage: 'lost' } }, { run: 300 }, { kill: 'S2' }],
    ...[1, 2, 3].map(() => ({ fire: { peer: 'S3', timer: 'heartbeatCheck' } })),
    ...[{ run: 300 }, call('C2', '3'), { run: 5000 }],
  ];

  test.each([
    [1, true],
    [2, false],
  ] as const)('a client waits for ever: edition %i, %s', (edition, value) => {
    const waits = { expect: { waiting: { clerk: 'C2', value } } };
    expect(verdict(edition, [...script, waits, { expect: { safe: true } }], 2)).toBe('pass');
  });
});
