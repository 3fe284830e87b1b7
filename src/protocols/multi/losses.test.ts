import { describe, expect, test } from 'vitest';
import {
  createClusterWithLeader,
  MultiTestCluster,
  showMessage,
} from '#testing/protocols/multi.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { onlyBetween, type TestEnvelope } from '#testing/simulator/testNetwork.testkit';
import type { MultiMessage } from './messages.ts';

const is =
  (...kinds: MultiMessage['kind'][]) =>
  ({ message }: TestEnvelope<MultiMessage>) =>
    kinds.includes(message.kind);
const not =
  (...kinds: MultiMessage['kind'][]) =>
  (envelope: TestEnvelope<MultiMessage>) =>
    !is(...kinds)(envelope);

describe('a lost message', () => {
  test.each(['p1a', 'p1b'] as const)('a %s is recovered by a retry', (kind) => {
    const cluster = new MultiTestCluster(3).campaign(1).run(not(kind));
    expect(cluster.roles[0]).toBe('electing');
    expect(cluster.check(1).run().roles[0]).toBe('leading');
  });

  test.each(['p2a', 'p2b'] as const)('a %s is recovered by a retry', (kind) => {
    const cluster = createClusterWithLeader().propose(1, 'a').run(not(kind));
    for (let i = 0; i < 2; i++) cluster.beat(1).run();
    expect(cluster.log(1)).toBe('');
    expect(cluster.beat(1).run().log(1)).toBe('1=a');
  });

  test('a P1A that S3 missed is detected from its P2B', () => {
    const cluster = new MultiTestCluster(3)
      .campaign(1)
      .run(onlyBetween(1, 2))
      .propose(1, 'a')
      .run(onlyBetween(1, 3));
    expect(cluster.votes(3)).toBe('');
    expect(cluster.state(3).acceptor.context.ballot).toEqual(ballot('1.S1'));
    for (let i = 0; i < 3; i++) cluster.beat(1).run(onlyBetween(1, 3));
    expect(cluster.votes(3)).toBe('1=1.S1:a');
    expect(cluster.log(1)).toBe('1=a');
  });

  test('or by its heartbeat reply', () => {
    const cluster = new MultiTestCluster(3)
      .campaign(1)
      .run(onlyBetween(1, 2))
      .beat(1)
      .run(onlyBetween(1, 3));
    expect(cluster.state(3).acceptor.context.ballot).toEqual(ballot('1.S1'));
    expect(cluster.propose(1, 'a').run(onlyBetween(1, 3)).log(1)).toBe('1=a');
  });

  test('P2As missed entirely: the leader sends the missing decisions at the next heartbeat', () => {
    const cluster = createClusterWithLeader()
      .propose(1, 'a', 'b', 'c')
      .run(onlyBetween(1, 2))
      .beat(1)
      .run();
    expect(
      cluster.sent.filter(is('decision')).map(({ to, message }) => [to, showMessage(message)]),
    ).toEqual([[3, 'decision 1.S1 from 1: a,b,c #1']]);
    expect([cluster.log(3), cluster.executed(3)]).toEqual(['1=a 2=b 3=c', 3]);
  });

  test('a server that missed a whole term learns the log from the next leader', () => {
    const cluster = createClusterWithLeader(5)
      .propose(1, 'a', 'b')
      .run(onlyBetween(1, 2, 3))
      .beat(1)
      .run(onlyBetween(1, 2, 3));
    cluster.campaign(4).run(onlyBetween(2, 3, 4));
    expect([cluster.roles[3], cluster.log(4), cluster.executed(4)]).toEqual([
      'leading',
      '1=a 2=b',
      2,
    ]);
  });
});
