import { describe, expect, test } from 'vitest';
import { NO_OP } from '../../../paxos/kv/operation';
import { onlyBetween } from '../../../sim/testNetwork.testkit';
import { getFiredRules } from '../effects.testkit';
import { BasicKvTestCluster } from './server.testkit';

// Edition 2: an operation takes the next free instance, even if another was started far ahead.

const FAR = 100_000;

const farAhead = (servers = 3) =>
  new BasicKvTestCluster(servers, 2).call(1, { type: 'start', seq: FAR, value: 'far' }).run();

const startOf = ({ effects }: BasicKvTestCluster) =>
  effects.flatMap((effect) =>
    effect.type === 'explain' && effect.rule === 'replica.propose' ? [effect.because.seq] : [],
  );

function settle(shop: BasicKvTestCluster, rounds = 8): BasicKvTestCluster {
  for (let i = 0; i < rounds; i++) for (const { self } of shop.states) shop.poll(self).run();
  return shop;
}

describe('a Start far ahead', () => {
  test('leaves the instances before it free, at every server', () => {
    const shop = farAhead();
    for (const [i, server] of [1, 2, 3].entries()) {
      shop.ask(server, shop.operation(1, 'append', 'k', `${server}`));
      expect(startOf(shop)).toEqual([i]);
      settle(shop.run());
    }
    expect(shop.answers).toHaveLength(3);
    for (const server of [1, 2, 3])
      expect(shop.replica(server)).toMatchObject({ applied: 2, database: [['k', '123']] });
  });

  test('is not waited for, and nothing before it is filled', () => {
    const shop = settle(farAhead(), 20);
    expect(shop.states.map(({ replica }) => replica.value)).toEqual([
      'resting',
      'resting',
      'resting',
    ]);
    expect(shop.sent.every(({ message }) => 'seq' in message && message.seq === FAR)).toBe(true);
  });

  test('is closed by a no-op if unfinished, and still leaves the rest free', () => {
    const shop = new BasicKvTestCluster(3, 2).call(1, { type: 'start', seq: FAR, value: 'far' });
    shop.run(({ message }) => message.kind === 'prepare').crash(1);
    settle(shop);
    expect(shop.status(2, FAR)).toEqual({ fate: 'decided', value: NO_OP });
    expect(shop.status(2, FAR - 1)).toEqual({ fate: 'pending' });
    shop.ask(2, shop.operation(1, 'append', 'k', 'x'));
    expect(startOf(shop)).toEqual([0]);
  });

  test('is applied in its turn', () => {
    const shop = new BasicKvTestCluster(3, 2)
      .call(1, { type: 'start', seq: 1, value: 'near' })
      .run();
    for (const id of [0, 2]) {
      shop.ask(1, shop.operation(1, 'append', 'k', 'x'));
      expect(startOf(shop)).toEqual([id]);
      settle(shop.run());
    }
    expect(shop.states.map(({ replica }) => replica.context.applied)).toEqual([2, 2, 2]);
  });
});

describe('among replicas', () => {
  test('an instance in which another server is proposing is not free', () => {
    const shop = farAhead();
    shop
      .ask(1, shop.operation(1, 'append', 'k', 'x'))
      .run(({ message }) => message.kind === 'prepare');
    shop.ask(2, shop.operation(2, 'append', 'k', 'y'));
    expect(startOf(shop)).toEqual([1]);
  });

  test('two that take the same one both get their operation into the log, once', () => {
    const shop = farAhead();
    shop.ask(1, shop.operation(1, 'append', 'k', 'x'));
    shop.ask(2, shop.operation(2, 'append', 'k', 'y'));
    shop.run().retry(1, 0).run().retry(2, 0).run();
    settle(shop);
    expect(shop.answers.toSorted()).toEqual(['S1 to C1.1: ', 'S2 to C2.1: ']);
    expect(shop.replica(3).database[0]?.[1]).toHaveLength(2);
  });

  test('one that has missed operations learns them before it goes on', () => {
    const shop = farAhead();
    for (let i = 0; i < 5; i++) {
      shop.ask(1, shop.operation(1, 'append', 'k', `${i}`)).run(onlyBetween(1, 2));
      shop.poll(1);
    }
    shop.ask(1, shop.operation(1, 'append', 'k', '5')).run();
    expect(shop.server(3).replica.value).toBe('waiting');
    for (let i = 0; i < 5; i++) shop.poll(3);
    expect(getFiredRules(shop.effects).filter((rule) => rule === 'replica.fillHole')).toHaveLength(
      5,
    );
    settle(shop.run());
    expect(shop.replica(3)).toMatchObject({ applied: 5, database: [['k', '012345']] });
  });
});
