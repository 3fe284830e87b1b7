import { describe, expect, test } from 'vitest';
import type { PmmcServerState } from '#protocols/pmmc/adapter/types';
import { renderPhrase } from '#protocols/shared/phrase';
import { playUntil, scenario } from '#testing/engine/scenario/cluster.testkit';
import { summarizeViolation } from '../narration/sentences/violationSummaries.ts';
import { createRun } from './run.ts';
import { runToVerdict } from './verdict.ts';

// Leases rely only on clocks, not on fast messages, servers staying up or a fixed configuration.

const CLUSTER = {
  ...{ protocol: 'pmmc', peers: 5, clerks: 1, improvements: ['lease'] },
  roles: { replicas: ['S1', 'S2'], leaders: ['S4'], acceptors: ['S3'] },
};

const due = (peer: string) => ({ fire: { peer, timer: 'lease' } });
const asks = (peer: string) => [due(peer), { deliver: { kind: 'lease', from: peer } }];
const granted = (to: string) => ({ deliver: { kind: 'grant', to } });

test.each([
  ['it gave up waiting', [due('S1')]],
  ['it crashed', [{ kill: 'S1' }, { restart: 'S1' }]],
])('a grant that a replica requested before %s does not give it the lease', (_, meanwhile) => {
  const script = [
    ...asks('S1'),
    ...meanwhile,
    { fire: { peer: 'S3', timer: 'grant' } },
    ...asks('S2'),
    granted('S2'),
    due('S1'),
    granted('S1'),
    { expect: { safe: true } },
  ];
  const { verdict, message } = runToVerdict(scenario(script, { ...CLUSTER, delivery: 'manual' }));
  expect(verdict, message).toBe('pass');
});

describe('a holder that was suspended while its grant expired', () => {
  const lapse = [
    ...asks('S1'),
    granted('S1'),
    { pause: 'S1' },
    { fire: { peer: 'S3', timer: 'grant' } },
  ];
  const takeOver = [...asks('S2'), granted('S2')];
  const [resume, safe] = [{ resume: 'S1' }, { expect: { safe: true } }];

  test.each([
    [
      'resumes',
      [...takeOver, safe, resume],
      'S1 and S2 both hold the lease, because S1 was suspended',
    ],
    [
      'has resumed, and another gets the lease',
      [resume, safe, ...takeOver],
      'S1 and S2 both hold the lease',
    ],
  ])('breaks the rule when it %s', (_, steps, summary) => {
    const run = createRun(scenario([...lapse, ...steps], { ...CLUSTER, delivery: 'manual' }));
    const { violations, cue } = playUntil(run, run.initial, 0);
    expect(cue.failure).toBeNull();
    expect(violations).toMatchObject([{ property: 'PM-one-lease', proof: { nodes: [1, 2] } }]);
    expect(renderPhrase(summarizeViolation(violations[0]))).toBe(summary);
  });
});

test('the next holder does not miss what other acceptors have accepted', () => {
  const call = (more: object) => ({ call: { clerk: 'C1', key: 'k', wait: 20_000, ...more } });
  const script = [
    { kill: 'S2' },
    call({ op: 'put', value: 'old' }),
    { restart: 'S2' },
    { reconfigure: { peers: ['S5'] } },
    { run: 2000 },
    { kill: 'S2' },
    call({ op: 'put', value: 'new' }),
    { run: 200 },
    { kill: 'S1' },
    { restart: 'S2' },
    { run: 10_000 },
    call({ op: 'get' }),
    { expect: { result: { clerk: 'C1', nth: 3, value: 'new' } } },
  ];
  const { verdict, message } = runToVerdict(scenario(script, { ...CLUSTER, window: 1 }));
  expect(verdict, message).toBe('pass');
});

describe('edition 3', () => {
  const verdictOf = (script: readonly unknown[], more: object) =>
    runToVerdict(
      scenario([...script, { expect: { safe: true } }], {
        ...CLUSTER,
        edition: 3,
        window: 1,
        ...more,
      }),
    );
  const put = (value: string) => ({
    call: { clerk: 'C1', op: 'put', key: 'k', value, wait: 5000 },
  });
  const get = (clerk: string, to: string) => ({ call: { clerk, op: 'get', key: 'k', to: [to] } });

  test.each([
    [
      'is cut off from the old acceptor',
      [
        ['S1', 'C2'],
        ['S2', 'S3', 'S4', 'S5', 'C1'],
      ],
    ],
    ['still reaches the old acceptor', null],
  ])('a holder that misses a reconfiguration and %s reads nothing stale', (_, groups) => {
    const isolate = groups
      ? [{ partition: groups }]
      : ['S2', 'S4', 'S5'].map((from) => ({ cut: { from, to: 'S1' } }));
    const script = [
      { kill: 'S2' },
      put('old'),
      { restart: 'S2' },
      { run: 500 },
      ...isolate,
      { propose: { peer: 'S2', value: 'reconfigure(S5)' } },
      put('new'),
      get('C2', 'S1'),
      { run: 500 },
      { expect: { not: { result: { clerk: 'C2', nth: 1, value: 'old' } } } },
    ];
    const { verdict, message } = verdictOf(script, {
      clerks: 2,
      network: { delay: [1, 1] },
      timers: { clerkRetry: 10 },
    });
    expect(verdict, message).toBe('pass');
  });

  test('reads take no slot after a reconfiguration', () => {
    const script = [
      { kill: 'S2' },
      { reconfigure: { peers: ['S5'] } },
      { run: 100 },
      { kill: 'S3' },
      put('a'),
      { run: 200 },
      get('C1', 'S1'),
      { run: 200 },
      { expect: { result: { clerk: 'C1', nth: 2, value: 'a' } } },
      { expect: { not: { executed: { peer: 'S1', atLeast: 3 } } } },
    ];
    const { verdict, message } = verdictOf(script, {});
    expect(verdict, message).toBe('pass');
  });

  test.each([
    [70, false],
    [95, false],
    [105, true],
  ])('with a delay of %i ms, the 200 ms lease is reported too short: %s', (delay, isTooShort) => {
    const cluster = { ...CLUSTER, edition: 3, network: { delay: [delay, delay] } };
    const run = createRun(scenario([{ kill: 'S2' }], cluster));
    const { state } = playUntil(run, run.initial, 2000).world.nodes[0] ?? {};
    const { granted, term } = (state as PmmcServerState).tenant?.context ?? {};
    expect(term?.isTooShort).toBe(isTooShort);
    expect(term?.heldFrom !== 0).toBe(!isTooShort);
    if (delay === 70) expect(granted).toBeGreaterThan(0);
  });
});
