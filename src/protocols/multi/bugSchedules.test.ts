import { describe, expect, test } from 'vitest';
import type { Address } from '#simulator/address';
import { MultiTestCluster } from '#testing/protocols/multi.testkit';
import { onlyBetween, type TestEnvelope } from '#testing/simulator/testNetwork.testkit';
import { formatBallot } from '../shared/ballot.ts';
import type { MultiMessage } from './messages.ts';

// The schedules that expose each bug, run on correct servers, where nothing goes wrong.

type Envelope = TestEnvelope<MultiMessage>;

const NOBODY = () => false;

const on =
  (kind: MultiMessage['kind'], from: Address, to: Address) =>
  ({ from: sender, to: receiver, message }: Envelope): boolean =>
    message.kind === kind && sender === from && receiver === to;

const ballotOf = (cluster: MultiTestCluster, server: Address) =>
  formatBallot(cluster.state(server).leader.context.ballot);

describe('a late rejection', () => {
  /** S4 leads again, with 2.S4, when P2As of its 1.S4 reach S1 and S2, who follow 2.S4 by now. */
  function lateRefusals(bugs: readonly string[]): MultiTestCluster {
    const cluster = new MultiTestCluster(5, {}, bugs).campaign(4).run().propose(4, 'c');
    const late = [1, 2].map((server) => cluster.take(on('p2a', 4, server)));
    cluster.run(NOBODY);
    // S5 takes the lead from S4, and is gone before it hears an answer.
    cluster.campaign(5).run(({ from, to }) => from === 5 && to !== 3);
    cluster
      .campaign(4)
      .run((envelope) => onlyBetween(1, 2, 4)(envelope) && envelope.message.kind !== 'p2a');
    expect([cluster.roles[3], ballotOf(cluster, 4)]).toEqual(['leading', '2.S4']);
    for (const envelope of late) cluster.deliver(envelope);
    return cluster.run(({ to }) => to === 4);
  }

  test('does not count', () => {
    expect(lateRefusals([]).log(4)).toBe('');
  });

  test('decides a value that no one else accepted, with the bug enabled', () => {
    const cluster = lateRefusals(['late-rejections']);
    expect(cluster.log(4)).toBe('1=c');
    expect([1, 2, 3, 5].map((server) => cluster.votes(server))).toEqual(['', '', '', '']);
  });
});

test('a vote from an older ballot does not count (D23)', () => {
  const cluster = new MultiTestCluster(5)
    .campaign(4)
    .run(onlyBetween(2, 3, 4))
    .propose(4, 'x');
  cluster.deliver(cluster.take(on('p2a', 4, 3)));
  const late = cluster.take(on('p2b', 3, 4));
  cluster.run(NOBODY);
  // S5 leads with S1 and S2, and S3 is the only other one to vote for its y.
  cluster.campaign(5);
  cluster.deliver(cluster.take(on('p1a', 5, 3))).run(onlyBetween(1, 2, 5));
  cluster.propose(5, 'y');
  cluster.deliver(cluster.take(on('p2a', 5, 3))).run(NOBODY);
  expect(cluster.votes(3)).toBe('1=1.S5:y');
  // S4 leads again, with S1 and S2, takes its own x over, and gets the vote of S1.
  cluster.beat(4).run(onlyBetween(2, 4)).campaign(4);
  cluster.run((envelope) => onlyBetween(1, 2, 4)(envelope) && !on('p2a', 4, 2)(envelope));
  expect([1, 2, 4].map((server) => cluster.votes(server))).toEqual(['1=2.S4:x', '', '1=2.S4:x']);
  expect(cluster.deliver(late).log(4)).toBe('');
});

test('two leaders with the same round cannot both succeed', () => {
  const cluster = new MultiTestCluster(3)
    .campaign(1)
    .run(onlyBetween(1, 2))
    .campaign(3)
    .run(onlyBetween(2, 3));
  expect(cluster.roles).toEqual(['leading', 'following', 'leading']);
  expect([1, 3].map((server) => ballotOf(cluster, server))).toEqual(['1.S1', '1.S3']);
  cluster.propose(1, 'c').run(onlyBetween(1, 2)).propose(3, 'd').run(onlyBetween(2, 3));
  expect([1, 3].map((server) => cluster.log(server))).toEqual(['', '1=d']);
  // S1 learned of the other leader from a rejection and follows it.
  expect(cluster.roles[0]).toBe('following');
  cluster.beat(3).run().beat(3).run();
  expect([1, 2, 3].map((server) => cluster.status(server, 1))).toEqual([
    'chosen d',
    'chosen d',
    'cleared',
  ]);
});

test('a returning server learns the chosen value from one that decided or voted for it', () => {
  const cluster = new MultiTestCluster(3)
    .campaign(1)
    .run()
    .propose(1, 'a', 'b')
    .run(onlyBetween(1, 2));
  // S2 has decided a and only voted for b. S1 has executed both and garbage-collected neither.
  cluster.propose(1, 'c');
  cluster.beat(1).run(onlyBetween(1, 2)).beat(1).run(onlyBetween(1, 2));
  expect(cluster.status(1, 1, 2, 3)).toBe('chosen a, chosen b, chosen c');
  cluster.campaign(3).run(onlyBetween(2, 3));
  expect(cluster.log(3)).toBe('1=a 2=b 3=c');
});

test('of two votes reported for a slot, the one of the higher ballot is taken over', () => {
  const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'c').run(NOBODY);
  // d is chosen by S2 and S3, and S2 knows.
  cluster.campaign(2).run(onlyBetween(2, 3)).propose(2, 'd').run(onlyBetween(2, 3));
  expect([cluster.votes(1), cluster.votes(3)]).toEqual(['1=1.S1:c', '1=1.S2:d']);
  // S1 hears of S2's ballot from S3, and leads with S3, who only voted.
  cluster.beat(1).run(onlyBetween(1, 3)).campaign(1).run(onlyBetween(1, 3));
  expect(cluster.log(1)).toBe('1=d');
});

test('a hole below what a new leader takes over gets a no-op, and is applied in order', () => {
  const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a', 'b');
  cluster.run(({ to, message }) => to === 2 && message.kind === 'p2a' && message.slot === 2);
  cluster
    .campaign(3)
    .run((envelope) => onlyBetween(2, 3)(envelope) && envelope.message.kind !== 'p2b');
  // S3 proposes in both slots. The votes for the second arrive first.
  cluster.run(NOBODY);
  for (let i = 0; i < 3; i++) cluster.beat(3);
  cluster.run(({ to, message }) => to === 2 || (message.kind === 'p2b' && message.slot === 2));
  expect([cluster.log(3), cluster.executed(3)]).toEqual(['2=b', 0]);
  for (let i = 0; i < 3; i++) cluster.beat(3);
  cluster.run(onlyBetween(2, 3));
  expect([cluster.log(3), cluster.executed(3)]).toEqual(['1=no-op 2=b', 2]);
});

test('a new command goes after all slots taken over', () => {
  const cluster = new MultiTestCluster(3)
    .campaign(1)
    .run()
    .propose(1, 'a', 'b', 'c')
    .run(onlyBetween(1, 2));
  cluster.campaign(3).run(onlyBetween(2, 3)).propose(3, 'd').run(onlyBetween(2, 3));
  expect(cluster.log(3)).toBe('1=a 2=b 3=c 4=d');
});

test('one silent server blocks garbage collection', () => {
  const cluster = new MultiTestCluster(5).campaign(1).run().propose(1, 'a', 'b').run();
  for (let i = 0; i < 5; i++) cluster.beat(1).run(onlyBetween(1, 2, 3, 4));
  expect([1, 2, 3, 4].map((server) => cluster.log(server))).toEqual(new Array(4).fill('1=a 2=b'));
  for (let i = 0; i < 3; i++) cluster.beat(1).run();
  expect([1, 2, 3, 4, 5].map((server) => cluster.status(server, 1))).toEqual(
    new Array(5).fill('cleared'),
  );
});

describe('a garbage-collected prefix', () => {
  /**
   * Three slots are executed everywhere. S1 and S2 have garbage-collected them; S3 does not know
   * yet.
   */
  function cleared(): MultiTestCluster {
    const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a', 'b', 'c').run();
    cluster.beat(1).run().beat(1).run(onlyBetween(1, 2));
    expect([1, 2, 3].map((server) => cluster.log(server))).toEqual(['', '', '1=a 2=b 3=c']);
    return cluster;
  }

  test('does not look like holes to a new leader', () => {
    const cluster = cleared()
      .campaign(3)
      .run(onlyBetween(2, 3))
      .propose(3, 'd')
      .run(onlyBetween(2, 3));
    expect([cluster.log(3), cluster.votes(2)]).toEqual(['1=a 2=b 3=c 4=d', '4=1.S3:d']);
  });

  test('is not recreated by any late message', () => {
    const cluster = cleared();
    const before = [1, 2].map((server) => cluster.state(server));
    for (const envelope of cluster.sent.slice()) {
      if (envelope.to !== 3) cluster.deliver(envelope);
    }
    for (const server of [1, 2]) {
      expect([cluster.log(server), cluster.votes(server)]).toEqual(['', '']);
      expect(cluster.executed(server)).toBe(3);
    }
    expect([1, 2].map((server) => cluster.state(server).acceptor)).toEqual(
      before.map(({ acceptor }) => acceptor),
    );
  });
});

test('a deposed leader’s heartbeats do not prevent an election when the new leader dies', () => {
  const cluster = new MultiTestCluster(3).campaign(1).run().campaign(3).run(onlyBetween(2, 3));
  expect(cluster.roles).toEqual(['leading', 'following', 'leading']);
  for (let i = 0; i < 3; i++)
    cluster
      .beat(1)
      .run(({ from, to }) => from === 1 && to === 2)
      .check(2);
  expect(cluster.roles[1]).toBe('electing');
});

describe('two candidates', () => {
  const rivals = (preemption: 'wait' | 'retry' | 'backoff') =>
    new MultiTestCluster(3, { preemption }).campaign(1).campaign(2);

  test('preempt each other for ever when both retry at once and the timing is bad', () => {
    const cluster = rivals('retry');
    // Each request arrives before the replies to the previous one.
    for (let i = 0; i < 100; i++) {
      cluster.deliver(cluster.take(({ message }) => message.kind === 'p1a'));
      expect(cluster.roles).not.toContain('leading');
    }
    expect(cluster.state(1).leader.context.ballot?.round).toBeGreaterThan(10);
  });

  test.each(['wait', 'backoff'] as const)('one of them yields: %s', (preemption) => {
    const cluster = rivals(preemption);
    for (let i = 0; i < 4; i++)
      cluster.deliver(cluster.take(({ message }) => message.kind === 'p1a'));
    const roleAfterPreemption = preemption === 'wait' ? 'following' : 'backing off';
    expect(cluster.run().roles).toEqual([roleAfterPreemption, 'leading', 'following']);
  });
});
