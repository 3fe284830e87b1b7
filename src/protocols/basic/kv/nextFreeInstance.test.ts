import { describe, expect, test } from 'vitest';
import { getFiredRules } from '#testing/protocols/effects.testkit';
import { BasicKvTestCluster } from '#testing/protocols/server.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { NO_OP } from '../../shared/kv/operation.ts';

// Edition 2: an operation takes the next free instance, even if another was started far ahead.

const FAR = 100_000;

const farAhead = (servers = 3) =>
  new BasicKvTestCluster(servers, 2).call(1, { type: 'start', seq: FAR, value: 'far' }).run();

const startOf = ({ effects }: BasicKvTestCluster) =>
  effects.flatMap((effect) =>
    effect.type === 'explain' && effect.rule === 'replica.propose' ? [effect.because.seq] : [],
  );

function settle(cluster: BasicKvTestCluster, rounds = 8): BasicKvTestCluster {
  for (let i = 0; i < rounds; i++) for (const { self } of cluster.states) cluster.poll(self).run();
  return cluster;
}

describe('a Start far ahead', () => {
  test('leaves the instances before it free, at every server', () => {
    const cluster = farAhead();
    for (const [i, server] of [1, 2, 3].entries()) {
      cluster.ask(server, cluster.operation(1, 'append', 'k', `${server}`));
      expect(startOf(cluster)).toEqual([i]);
      settle(cluster.run());
    }
    expect(cluster.answers).toHaveLength(3);
    for (const server of [1, 2, 3])
      expect(cluster.replica(server)).toMatchObject({ applied: 2, database: [['k', '123']] });
  });

  test('is not waited for, and nothing before it is filled', () => {
    const cluster = settle(farAhead(), 20);
    expect(cluster.states.map(({ replica }) => replica.value)).toEqual([
      'resting',
      'resting',
      'resting',
    ]);
    expect(cluster.sent.every(({ message }) => 'seq' in message && message.seq === FAR)).toBe(true);
  });

  test('is closed by a no-op if unfinished, and still leaves the rest free', () => {
    const cluster = new BasicKvTestCluster(3, 2).call(1, { type: 'start', seq: FAR, value: 'far' });
    cluster.run(({ message }) => message.kind === 'prepare').crash(1);
    settle(cluster);
    expect(cluster.status(2, FAR)).toEqual({ fate: 'decided', value: NO_OP });
    expect(cluster.status(2, FAR - 1)).toEqual({ fate: 'pending' });
    cluster.ask(2, cluster.operation(1, 'append', 'k', 'x'));
    expect(startOf(cluster)).toEqual([0]);
  });

  test('is applied in its turn', () => {
    const cluster = new BasicKvTestCluster(3, 2)
      .call(1, { type: 'start', seq: 1, value: 'near' })
      .run();
    for (const id of [0, 2]) {
      cluster.ask(1, cluster.operation(1, 'append', 'k', 'x'));
      expect(startOf(cluster)).toEqual([id]);
      settle(cluster.run());
    }
    expect(cluster.states.map(({ replica }) => replica.context.applied)).toEqual([2, 2, 2]);
  });
});

describe('among replicas', () => {
  test('an instance in which another server is proposing is not free', () => {
    const cluster = farAhead();
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .run(({ message }) => message.kind === 'prepare');
    cluster.ask(2, cluster.operation(2, 'append', 'k', 'y'));
    expect(startOf(cluster)).toEqual([1]);
  });

  test('two that take the same one both get their operation into the log, once', () => {
    const cluster = farAhead();
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x'));
    cluster.ask(2, cluster.operation(2, 'append', 'k', 'y'));
    cluster.run().retry(1, 0).run().retry(2, 0).run();
    settle(cluster);
    expect(cluster.answers.toSorted()).toEqual(['S1 to C1.1: ', 'S2 to C2.1: ']);
    expect(cluster.replica(3).database[0]?.[1]).toHaveLength(2);
  });

  test('one that has missed operations learns them before it goes on', () => {
    const cluster = farAhead();
    for (let i = 0; i < 5; i++) {
      cluster.ask(1, cluster.operation(1, 'append', 'k', `${i}`)).run(onlyBetween(1, 2));
      cluster.poll(1);
    }
    cluster.ask(1, cluster.operation(1, 'append', 'k', '5')).run();
    expect(cluster.server(3).replica.value).toBe('waiting');
    for (let i = 0; i < 5; i++) cluster.poll(3);
    expect(
      getFiredRules(cluster.effects).filter((rule) => rule === 'replica.fillHole'),
    ).toHaveLength(5);
    settle(cluster.run());
    expect(cluster.replica(3)).toMatchObject({ applied: 5, database: [['k', '012345']] });
  });
});
