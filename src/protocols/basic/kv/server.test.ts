import { describe, expect, test } from 'vitest';
import {
  formatTimerEffects,
  getFiredRules,
  getSentMessages,
} from '#testing/protocols/effects.testkit';
import { BasicKvTestCluster, defaultKvServer } from '#testing/protocols/server.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { NO_OP } from '../../shared/kv/operation.ts';
import { getOwnDone } from '../index.ts';

// The replica and its Paxos peer together.

describe('a request', () => {
  test('is agreed on, applied and answered at the next poll', () => {
    const cluster = new BasicKvTestCluster(3);
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run();
    expect(cluster.status(1, 0)).toEqual({ fate: 'decided', value: 'append("k","x") C1.1' });
    expect(cluster.answers).toEqual([]);
    expect(cluster.poll(1).answers).toEqual(['S1 to C1.1: ']);
    expect(cluster.replica(1).database).toEqual([['k', 'x']]);
    expect(getOwnDone(cluster.server(1))).toBe(0);
  });

  test('is not answered without a majority, not even a get', () => {
    const cluster = new BasicKvTestCluster(5);
    cluster
      .ask(1, cluster.operation(1, 'put', 'k', 'x'))
      .run()
      .poll(1)
      .poll(2);
    cluster.ask(2, cluster.operation(2, 'get', 'k')).run(onlyBetween(1, 2));
    for (let i = 0; i < 20; i++) cluster.poll(2).retry(2, 1).run(onlyBetween(1, 2));
    expect(cluster.answers).toEqual(['S1 to C1.1: ']);
    expect(cluster.retry(2, 1).run().poll(2).answers.at(-1)).toBe('S2 to C2.1: x');
  });

  test('that loses its instance goes to the next one', () => {
    const cluster = new BasicKvTestCluster(3);
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .ask(2, cluster.operation(2, 'append', 'k', 'y'));
    cluster.run().retry(1, 0).run().retry(2, 0).run();
    for (let i = 0; i < 3; i++) cluster.poll(1).poll(2).run();
    expect(cluster.answers.toSorted()).toEqual(['S1 to C1.1: ', 'S2 to C2.1: ']);
    const values = [0, 1].map((seq) => JSON.stringify(cluster.status(1, seq)));
    expect(new Set(values).size).toBe(2);
    expect(cluster.replica(1).database).toEqual(cluster.replica(2).database);
    expect(cluster.replica(1).database[0]?.[1]).toHaveLength(2);
  });

  test('decided through two servers counts once, and both answer it', () => {
    const cluster = new BasicKvTestCluster(3);
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run(onlyBetween(1, 2));
    // S3 knows nothing of instance 0, loses it, and finds its own request decided there.
    cluster.ask(3, append, 1).run().retry(3, 0).run().poll(3).poll(1).run();
    expect(cluster.answers).toEqual(['S3 to C1.1: ', 'S1 to C1.1: ']);
    expect([1, 3].map((server) => cluster.replica(server).database)).toEqual([
      [['k', 'x']],
      [['k', 'x']],
    ]);
  });
});

describe('a server that was away', () => {
  /** S3 missed instance 0 and hears of instance 1. */
  function behind(): BasicKvTestCluster {
    const cluster = new BasicKvTestCluster(3);
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .run(onlyBetween(1, 2))
      .poll(1);
    return cluster
      .ask(1, cluster.operation(2, 'append', 'k', 'y'))
      .run()
      .poll(1);
  }

  test('starts polling when its peer hears of a new instance, without any request', () => {
    const cluster = behind();
    expect(cluster.server(3).replica.value).toBe('waiting');
    expect(cluster.replica(3).applied).toBe(-1);
  });

  test('waits for the hole in its log, then learns with a no-op what was decided there', () => {
    const cluster = behind();
    for (let i = 0; i < 4; i++) {
      expect(getFiredRules(cluster.poll(3).effects)).toEqual(['replica.poll']);
      expect(cluster.wires).toEqual([]);
    }
    expect(getFiredRules(cluster.poll(3).effects)).toContain('replica.fillHole');
    cluster.run();
    expect(cluster.status(3, 0)).toEqual({ fate: 'decided', value: 'append("k","x") C1.1' });
    cluster.poll(3);
    expect(cluster.replica(3)).toMatchObject({ applied: 1, database: [['k', 'xy']] });
    expect(cluster.server(3).replica.value).toBe('resting');
  });

  test('fills an undecided instance with a no-op', () => {
    const cluster = new BasicKvTestCluster(3);
    // S1 starts instance 0, whose messages are all lost, and instance 1, which is decided.
    cluster.ask(1, cluster.operation(1, 'append', 'k', 'x')).run(onlyBetween(1));
    cluster.ask(1, cluster.operation(2, 'append', 'k', 'y')).run();
    for (let i = 0; i < 5; i++) cluster.poll(2);
    cluster.run();
    expect(cluster.status(2, 0)).toEqual({ fate: 'decided', value: NO_OP });
    expect(cluster.poll(2).replica(2)).toMatchObject({ applied: 1, database: [['k', 'y']] });
    // S1 finds its operation displaced and proposes it again.
    cluster.poll(1).run().poll(1);
    expect(cluster.answers).toEqual(['S1 to C2.1: ', 'S1 to C1.1: ']);
    expect(cluster.replica(1).database).toEqual([['k', 'yx']]);
  });
});

test('a gap before a distant instance is filled a thousand instances at a time', {
  tags: ['slow'],
}, () => {
  const cluster = new BasicKvTestCluster(1);
  cluster.call(1, { type: 'start', seq: 1_000_000_000, value: 'far' });
  for (let i = 0; i < 5; i++) cluster.poll(1);
  expect(cluster.replica(1).applied).toBe(-1);
  expect(cluster.replica(1).filling).toHaveLength(1_000);
  expect(cluster.poll(1).replica(1).applied).toBe(999);
});

describe('Done', () => {
  test('is called for applied instances, and frees the log once all servers have called it', () => {
    const cluster = new BasicKvTestCluster(3);
    cluster
      .ask(1, cluster.operation(1, 'put', 'k', 'x'))
      .run()
      .poll(1)
      .poll(2)
      .poll(3);
    expect(cluster.states.map(getOwnDone)).toEqual([0, 0, 0]);
    for (const server of [1, 2, 3])
      cluster
        .ask(server, cluster.operation(2, 'get', 'k'))
        .run()
        .poll(1)
        .poll(2)
        .poll(3);
    expect(cluster.states.map(({ min }) => min)).toEqual([2, 2, 3]);
    expect(cluster.status(1, 0)).toEqual({ fate: 'forgotten' });
  });

  test('is not called for instances after a hole', () => {
    const cluster = new BasicKvTestCluster(3);
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .run(onlyBetween(1, 2))
      .poll(1);
    cluster
      .ask(1, cluster.operation(2, 'append', 'k', 'y'))
      .run()
      .poll(3);
    expect(cluster.status(3, 1)).toMatchObject({ fate: 'decided' });
    expect(getOwnDone(cluster.server(3))).toBe(-1);
  });
});

describe('a crash', () => {
  test('keeps what was applied, and the answers, with the disk', () => {
    const cluster = new BasicKvTestCluster(3);
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).run().poll(1).crash(1);
    expect(cluster.effects).toEqual([]);
    expect(cluster.replica(1)).toMatchObject({ applied: 0, database: [['k', 'x']] });
    expect(cluster.ask(1, append, 1).answers).toEqual(['S1 to C1.1: ', 'S1 to C1.1: ']);
  });

  test('loses pending requests, which their clerks retry', () => {
    const cluster = new BasicKvTestCluster(3);
    const append = cluster.operation(1, 'append', 'k', 'x');
    cluster.ask(1, append).crash(1);
    expect(cluster.replica(1).pending).toEqual([]);
    cluster.run(() => false);
    cluster.ask(1, append, 1).run().retry(1, 1).run().poll(1);
    expect(cluster.answers).toEqual([]);
    // Its proposal before the crash left a hole at instance 0, which it fills like any other.
    for (let i = 0; i < 6; i++) cluster.poll(1).run();
    expect(cluster.poll(1).answers).toEqual(['S1 to C1.1: ']);
  });

  test('resumes polling if a known instance is not applied', () => {
    const cluster = new BasicKvTestCluster(3);
    cluster
      .ask(1, cluster.operation(1, 'append', 'k', 'x'))
      .run()
      .crash(2);
    expect(formatTimerEffects(cluster.effects)).toEqual(['+poll 10..10']);
    expect(cluster.poll(2).replica(2).applied).toBe(0);
  });
});

test('a server ignores a stray reply meant for a clerk', () => {
  const state = new BasicKvTestCluster(3).server(1);
  const reply = { kind: 'reply', clerk: 101, id: 1, result: 'x', attempt: 0 } as const;
  expect(defaultKvServer.receive(state, 2, reply)).toEqual({ state, effects: [] });
});

test('one server alone is a majority of one', () => {
  const cluster = new BasicKvTestCluster(1);
  cluster.ask(1, cluster.operation(1, 'get', 'k')).poll(1);
  expect(getSentMessages(cluster.effects).map(({ to }) => to)).toEqual([101]);
  expect(cluster.answers).toEqual(['S1 to C1.1: null']);
});
