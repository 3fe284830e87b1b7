import type { Scenario } from '#engine/scenario/format/index';
import { getBundledScenarios } from '../engine/scenario/bundledScenarios.testkit.ts';
import { scenario } from '../engine/scenario/cluster.testkit.ts';

// Situations that random runs rarely reach, so that every phrase is covered regardless of the
// seeds.

const append = (value: string, more: object = {}) => ({
  call: { clerk: 'C1', op: 'append', key: 'k', value, ...more },
});
const from = (peer: string, kind: string, to: string) => ({ deliver: { from: peer, kind, to } });
const prepare = (peer: string, to: string) => from(peer, 'prepare', to);
const promise = (peer: string, to: string) => from(peer, 'promise', to);
const start = (peer: string, value = 'A', seq = 0) => ({ start: { peer, seq, value } });
const propose = { propose: { peer: 'S1', value: 'A' } };
const lost = (peer: string) => [{ kill: { peer, storage: 'lost' } }, { restart: peer }];

/**
 * Returns the script steps that make a server start an election: two heartbeat checks without a
 * heartbeat.
 */
const runs = (peer: string) => [1, 2].map(() => ({ fire: { peer, timer: 'heartbeatCheck' } }));

/** Script steps that make S1 the leader of three servers, under manual message delivery. */
const LEADS = [...runs('S1'), from('S1', 'p1a', 'S2'), from('S2', 'p1b', 'S1')];

/**
 * A script in which a duplicate of C1's first request arrives after its second call has returned.
 */
const LATE_COPY = [
  append('x'),
  { duplicate: { kind: 'request', to: 'S1' } },
  { hold: { kind: 'request', to: 'S1', nth: 2 } },
  { run: 500 },
  append('y', { wait: 1000 }),
  { run: 500 },
  { release: { kind: 'request' } },
  { run: 50 },
];

export const LATE_DUPLICATE_SCENARIO = scenario(LATE_COPY, { clerks: 1 });

/**
 * A scenario in which S1 has decided and announced slots 1 and 2, but S3 has heard nothing about
 * slot 1.
 */
export const MISSED_SLOT_SCENARIO = scenario(
  [
    ...LEADS,
    from('S1', 'p1a', 'S3'),
    { propose: { peer: 'S1', value: 'A' } },
    { propose: { peer: 'S1', value: 'B' } },
    { drop: { kind: 'p2a', to: 'S3', seq: 1 } },
    { deliver: { kind: 'p2a', to: 'S3', seq: 2 } },
    { deliver: { kind: 'p2a', to: 'S2', seq: 1 } },
    { deliver: { kind: 'p2a', to: 'S2', seq: 2 } },
    { deliver: { kind: 'p2b', from: 'S2', seq: 1 } },
    { deliver: { kind: 'p2b', from: 'S2', seq: 2 } },
    { expect: { executed: { peer: 'S1', is: 2 } } },
    { fire: { peer: 'S1', timer: 'heartbeat' } },
    from('S1', 'heartbeat', 'S3'),
  ],
  { protocol: 'multi', delivery: 'manual' },
);

const manual = (...script: readonly unknown[]) => scenario(script, { delivery: 'manual' });

/** Scenarios for rare situations in basic Paxos, including acceptors that lose their state. */
const BASIC_SCENARIOS: readonly Scenario[] = [
  LATE_DUPLICATE_SCENARIO,
  // A reply to a proposer that has crashed in the meantime.
  manual(start('S1'), prepare('S1', 'S2'), { kill: 'S1' }, { restart: 'S1' }, promise('S2', 'S1')),
  // An acceptor has lost its promise; one proposer asks it for a vote, another for a promise.
  manual(
    start('S1'),
    prepare('S1', 'S2'),
    promise('S2', 'S1'),
    ...lost('S2'),
    from('S1', 'accept', 'S2'),
  ),
  manual(start('S1'), prepare('S1', 'S2'), ...lost('S2'), start('S3'), prepare('S3', 'S2')),
  // S1 has already voted when S3, unaware of that, proposes a different value.
  manual(
    start('S1'),
    prepare('S1', 'S2'),
    promise('S2', 'S1'),
    start('S3', 'B'),
    prepare('S3', 'S2'),
    promise('S2', 'S3'),
    from('S3', 'accept', 'S1'),
  ),
  // Start on a decided instance, and on a garbage-collected one whose decision arrives late.
  scenario([
    start('S1'),
    { run: 100 },
    start('S1', 'B'),
    { duplicate: { kind: 'prepare', to: 'S2' } },
    { hold: { kind: 'prepare', to: 'S2' } },
    { until: { when: { sent: { kind: 'decided', atLeast: 4 } }, within: 100 } },
    { duplicate: { kind: 'decided', to: 'S3' } },
    { hold: { kind: 'decided', to: 'S3' } },
    { run: 100 },
    ...['S1', 'S2', 'S3', 'S1'].map((peer) => ({ done: { peer, seq: 0 } })),
    ...['S1', 'S2', 'S3'].flatMap((peer, i) => [start(peer, 'C', i + 1), { run: 100 }]),
    start('S1', 'D'),
    { release: { kind: 'prepare' } },
    { release: { kind: 'decided' } },
    { run: 100 },
  ]),
  // One operation appears in the log twice.
  scenario([append('x', { wait: 1000 }), start('S1', 'append("k","x") C1.1', 1), { run: 500 }], {
    clerks: 1,
  }),
];

const multi = (...script: readonly unknown[]) =>
  scenario(script, { protocol: 'multi', delivery: 'manual' });

const MULTI_SCENARIOS: readonly Scenario[] = [
  MISSED_SLOT_SCENARIO,
  scenario(LATE_COPY, { protocol: 'multi', clerks: 1, peers: 1 }),
  scenario([{ kill: 'S1' }, { restart: 'S1' }], { protocol: 'multi', peers: 1 }),
  // S3 has not heard from the leader and follows nobody; a decided command is submitted again.
  multi(
    ...LEADS,
    propose,
    from('S1', 'p2a', 'S3'),
    from('S3', 'p2b', 'S1'),
    from('S1', 'p2a', 'S2'),
    from('S2', 'p2b', 'S1'),
    propose,
  ),
  // S1 has promised its own ballot when a P2A with a higher one arrives.
  multi(
    ...runs('S1'),
    ...runs('S3'),
    from('S3', 'p1a', 'S2'),
    from('S2', 'p1b', 'S3'),
    { propose: { peer: 'S3', value: 'A' } },
    from('S3', 'p2a', 'S1'),
    from('S1', 'p2b', 'S3'),
  ),
  // A P2A and a P2B arrive after their slot was garbage-collected.
  scenario(
    [
      ...runs('S1'),
      { run: 60 },
      propose,
      { duplicate: { kind: 'p2a' } },
      { hold: { kind: 'p2a' } },
      { until: { when: { sent: { kind: 'p2b', atLeast: 1 } }, within: 100 } },
      { duplicate: { kind: 'p2b' } },
      { hold: { kind: 'p2b' } },
      { run: 500 },
      { release: { kind: 'p2a' } },
      { release: { kind: 'p2b' } },
      { run: 50 },
    ],
    { protocol: 'multi' },
  ),
  // A server that lost its disk runs for leader, without the slots that the others have
  // garbage-collected.
  scenario(
    [
      ...runs('S1'),
      { run: 60 },
      propose,
      { propose: { peer: 'S1', value: 'B' } },
      { run: 1000 },
      ...lost('S3'),
      ...runs('S3'),
      { run: 60 },
    ],
    { protocol: 'multi', edition: 2 },
  ),
  // Requests to several servers at once, calls queued during the client's think time, and a command
  // resent after its slot was garbage-collected.
  scenario(
    [
      ...runs('S1'),
      { run: 60 },
      append('x', { to: ['S1', 'S2'], wait: 1000 }),
      {
        workload: { clerk: 'C1', calls: [0, 300].map((pause) => ({ op: 'get', key: 'k', pause })) },
      },
      { run: 100 },
      append('y'),
      { run: 500 },
      { propose: { peer: 'S1', value: 'append("k","x") C1.1' } },
      { run: 500 },
    ],
    { protocol: 'multi', clerks: 1 },
  ),
];

const APART = {
  ...{ protocol: 'pmmc', peers: 5, delivery: 'manual' },
  roles: { replicas: ['S1', 'S2'], leaders: ['S1', 'S2'], acceptors: ['S3', 'S4', 'S5'] },
};
const adopted = (leader: string, by: readonly string[]) =>
  by.flatMap((acceptor) => [from(leader, 'p1a', acceptor), from(acceptor, 'p1b', leader)]);

const PMMC_SCENARIOS = [
  // Even the answer of its own acceptor comes too late for the lease.
  scenario([{ run: 600 }], {
    protocol: 'pmmc',
    edition: 3,
    peers: 1,
    toSelf: 'message',
    improvements: ['lease'],
    network: { delay: [120, 120] },
  }),
  // S5 is asked for its vote before its promise; S3 accepts A and then B.
  scenario(
    [
      ...adopted('S1', ['S3', 'S4']),
      propose,
      from('S1', 'p2a', 'S5'),
      from('S5', 'p2b', 'S1'),
      from('S1', 'p2a', 'S3'),
      ...adopted('S2', ['S4', 'S5', 'S3']),
      { propose: { peer: 'S2', value: 'B' } },
      from('S2', 'p2a', 'S3'),
    ],
    APART,
  ),
  // One of S1's commanders sees a higher ballot, and the other an even higher one.
  scenario(
    [
      ...adopted('S1', ['S3', 'S4']),
      propose,
      { propose: { peer: 'S1', value: 'B' } },
      from('S2', 'p1a', 'S3'),
      { drop: { from: 'S2', kind: 'p1a', to: 'S4' } },
      { kill: 'S2' },
      { restart: 'S2' },
      from('S2', 'p1a', 'S4'),
      { deliver: { kind: 'p2a', to: 'S3', seq: 1 } },
      { deliver: { kind: 'p2a', to: 'S4', seq: 2 } },
      from('S3', 'p2b', 'S1'),
      from('S4', 'p2b', 'S1'),
    ],
    APART,
  ),
];

/** The regression scenarios in which rarely used protocol rules fire. */
const REGRESSIONS = [
  'adopted-twice',
  'empty-replica-is-not-taught',
  'leader-waits-for-itself',
  'leaders-wait-for-each-other',
  'lease-old-acceptors',
  'lease-too-short',
  'same-command-at-two-replicas',
  'commander-hears-no-replica',
  'scout-of-retired-acceptors',
  'pre-vote-leader-without-majority',
].map((name) => getBundledScenarios('../../src/engine/scenario/regressions').load(`${name}.json`));

/**
 * Scenarios in which S3 hears nothing until an accept arrives with an attached log of several
 * slots.
 */
const MERGED_LOG_SCENARIOS = [2, 3].map((slots) => {
  const round = [propose, from('S1', 'p2a', 'S2'), from('S2', 'p2b', 'S1')];
  return scenario(
    [
      ...LEADS,
      ...new Array(slots).fill(round).flat(),
      propose,
      { deliver: { kind: 'p2a', to: 'S3', seq: slots + 1 } },
    ],
    { protocol: 'multi', edition: 3, delivery: 'manual', sync: 'logs' },
  );
});

/**
 * A scenario in which S1's ballot is rejected while timers fire only manually, so the caption
 * announces no backoff.
 */
const LOST_ROUND_SCENARIO = scenario(
  [
    start('S1'),
    start('S3', 'B'),
    prepare('S3', 'S2'),
    ...['S2', 'S3'].flatMap((peer) => [prepare('S1', peer), from(peer, 'reject', 'S1')]),
  ],
  { delivery: 'manual' },
);

export const RARE_SCENARIOS: readonly Scenario[] = [
  LOST_ROUND_SCENARIO,
  ...BASIC_SCENARIOS,
  ...MULTI_SCENARIOS,
  ...MERGED_LOG_SCENARIOS,
  ...PMMC_SCENARIOS,
  ...REGRESSIONS,
];
