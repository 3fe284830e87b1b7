import { describe, expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { runToVerdict } from './verdict.ts';

// Each script passes with its basic Paxos setting and fails without it.

const verdictOf = (script: readonly unknown[], cluster: object) =>
  runToVerdict(scenario(script, cluster)).verdict;

const start = (seq: number, value: string) => ({ start: { peer: 'S1', seq, value } });
const append = { op: 'append', key: 'k', value: 'x', to: ['S1'] };
const ends = (condition: object) => ({ expect: condition });

describe.each([
  [
    'Start of a decided instance sends nothing',
    { edition: 2 },
    {},
    [
      start(0, 'a'),
      { run: 500 },
      ends({ decided: { seq: 0, peers: 3, value: 'a' }, sent: { is: 10 } }),
      start(0, 'c'),
      { run: 500 },
      ends({ sent: { is: 10 } }),
    ],
  ],
  [
    'a Start far ahead holds up no client',
    { edition: 2 },
    { clerks: 1 },
    [
      start(100_000, 'far'),
      { run: 500 },
      { call: { clerk: 'C1', ...append, to: undefined } },
      { run: 100 },
      ends({ waiting: { clerk: 'C1', value: false } }),
    ],
  ],
  [
    'a lost decision is made good',
    { announce: 'until-answered' },
    {},
    [
      start(0, 'a'),
      { until: { when: { status: { peer: 'S1', seq: 0, is: 'decided' } }, within: 1000 } },
      { drop: { kind: 'decided', to: 'S3' } },
      { run: 200 },
      ends({ status: { peer: 'S3', seq: 0, is: 'decided', value: 'a' } }),
    ],
  ],
  [
    'followers forget when all clients use one server',
    { tellDone: 'all' },
    { clerks: 1 },
    [
      { workload: { clerk: 'C1', calls: new Array(40).fill(append) } },
      { run: 10_000 },
      ends({ waiting: { clerk: 'C1', value: false } }),
      ...['S1', 'S2', 'S3'].map((peer) => ends({ records: { peer, atMost: 10 } })),
    ],
  ],
])('%s', (_name, setting, cluster, script) => {
  test(`with ${JSON.stringify(setting)}`, () => {
    expect(verdictOf(script, { ...cluster, ...setting })).toBe('pass');
  });

  test('but not with the first release’s defaults', () => {
    expect(verdictOf(script, cluster)).toBe('fail');
  });
});
