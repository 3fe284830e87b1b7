import { describe, expect, test } from 'vitest';
import {
  formatTimerEffects,
  getFiredRules,
  getSentMessages,
} from '#testing/protocols/effects.testkit';
import { BasicTestCluster } from '#testing/protocols/testCluster.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';

// Settings that differ from the first release.

const decided = (value: string) => `decided ${value}`;
const kindsSent = ({ effects }: BasicTestCluster) =>
  getSentMessages(effects).map(({ to, message }) => `${message.kind} ${to}`);

describe('Start of an instance that this server knows to be decided', () => {
  test.each([
    [1, 'proposer.start', 2],
    [2, 'library.startDecided', 0],
  ] as const)('edition %i: %s', (edition, rule, messages) => {
    const cluster = new BasicTestCluster(3, { edition }).start(1, 0, 'x').run();
    for (const server of [1, 2]) {
      cluster.start(server, 0, 'y');
      expect(getFiredRules(cluster.effects)).toContain(rule);
      expect(getSentMessages(cluster.effects)).toHaveLength(messages);
    }
    expect(cluster.run().statuses(0)).toEqual([decided('x'), decided('x'), decided('x')]);
  });

  test('edition 2: a server that missed the decision runs a round', () => {
    const cluster = new BasicTestCluster(3, { edition: 2 }).start(1, 0, 'x').run(onlyBetween(1, 2));
    expect(cluster.status(3, 0)).toBe('pending');
    expect(cluster.start(3, 0, 'y').run().status(3, 0)).toBe(decided('x'));
  });

  test('edition 2: also after a crash', () => {
    const cluster = new BasicTestCluster(3, { edition: 2 })
      .start(1, 0, 'x')
      .run()
      .crash(1)
      .start(1, 0, 'y');
    expect(getSentMessages(cluster.effects)).toEqual([]);
  });
});

describe('a decision that is resent until acknowledged', () => {
  const settings = { announce: 'until-answered' } as const;
  const lost = () => new BasicTestCluster(4, settings).start(1, 0, 'x').run(onlyBetween(1, 2, 3));

  test('is sent once if every server acknowledges', () => {
    const cluster = new BasicTestCluster(3, settings).start(1, 0, 'x').run();
    expect(cluster.sent.map(({ message }) => message.kind).slice(-4)).toEqual([
      'decided',
      'decided',
      'ack',
      'ack',
    ]);
    expect(formatTimerEffects(cluster.effects)).toEqual(['-retry 0']);
    expect(cluster.retry(1, 0).effects).toEqual([]);
  });

  test('is resent to silent servers with growing intervals', () => {
    const cluster = lost();
    expect(cluster.statuses(0)).toEqual([decided('x'), decided('x'), decided('x'), 'pending']);
    const pauses = Array.from({ length: 13 }, () => {
      cluster.retry(1, 0);
      expect(kindsSent(cluster)).toEqual(['decided 4']);
      return formatTimerEffects(cluster.effects)[0];
    });
    expect(pauses.slice(0, 3)).toEqual([
      '+retry 0 80..160',
      '+retry 0 160..320',
      '+retry 0 320..640',
    ]);
    expect(pauses.slice(-3)).toEqual(new Array(3).fill('+retry 0 40960..81920'));
    cluster.run();
    expect(cluster.status(4, 0)).toBe(decided('x'));
    expect(cluster.retry(1, 0).effects).toEqual([]);
  });

  test('each attempt and its ack have their own random identity', () => {
    const cluster = lost()
      .retry(1, 0)
      .run(() => false)
      .retry(1, 0)
      .run();
    const numbers = cluster.sent.flatMap(({ message }) =>
      message.kind === 'ack' || message.kind === 'decided' ? [[message.kind, message.attempt]] : [],
    );
    expect(numbers.slice(-3)).toEqual([
      ['decided', 1],
      ['decided', 2],
      ['ack', 2],
    ]);
  });

  test('reaches a server that was down, and is acknowledged again if the ack was lost', () => {
    const cluster = lost().crash(4).retry(1, 0);
    cluster.run(({ to }) => to === 4);
    expect(cluster.status(4, 0)).toBe(decided('x'));
    expect(kindsSent(cluster)).toEqual(['ack 1']);
    cluster.retry(1, 0).run();
    expect(cluster.retry(1, 0).effects).toEqual([]);
  });

  test('stops being resent even if a server has already forgotten it', () => {
    const cluster = lost()
      .retry(1, 0)
      .run(({ to }) => to === 4);
    for (const server of [1, 2, 3, 4]) cluster.done(server, 0);
    for (const server of [1, 2, 3]) cluster.start(server, server, 'y').run(({ to }) => to === 4);
    expect([1, 4].map((server) => cluster.status(server, 0))).toEqual([decided('x'), 'forgotten']);
    cluster.retry(1, 0).run();
    expect(cluster.retry(1, 0).effects).toEqual([]);
  });

  test('is no longer resent once it is forgotten locally', () => {
    const cluster = new BasicTestCluster(2, settings).start(1, 0, 'x');
    cluster
      .run(({ message }) => message.kind !== 'ack')
      .done(1, 0)
      .done(2, 0)
      .start(2, 1, 'y');
    cluster.deliver(cluster.take(({ to }) => to === 1));
    expect(formatTimerEffects(cluster.effects)).toEqual(['-retry 0']);
  });

  test('a single server has no one to notify', () => {
    expect(
      formatTimerEffects(new BasicTestCluster(1, settings).start(1, 0, 'x').effects).at(-1),
    ).toBe('-retry 0');
  });
});

describe('propagating the minimum Done', () => {
  /** S1 proposes everything, and the others hear of each other through it only. */
  function throughS1(tellDone: 'own' | 'all'): BasicTestCluster {
    const cluster = new BasicTestCluster(3, { tellDone });
    for (let seq = 0; seq < 9; seq++) {
      cluster.start(1, seq, 'x').run();
      for (const server of [1, 2, 3]) cluster.done(server, seq);
    }
    return cluster;
  }

  test.each([
    ['own', [8, 0, 0]],
    ['all', [8, 8, 8]],
  ] as const)('with tellDone %s: Min %j', (tellDone, mins) => {
    const cluster = throughS1(tellDone).start(1, 9, 'x').run();
    expect(cluster.peers.map(({ min }) => min)).toEqual(
      mins.map((min) => (min === 0 ? 0 : min + 1)),
    );
  });

  test('never passes the slowest server’s Done', () => {
    const cluster = new BasicTestCluster(4, { tellDone: 'all' }).start(1, 0, 'x').run();
    for (const server of [1, 2, 3]) cluster.done(server, 0);
    for (const server of [1, 2, 3, 4]) cluster.start(server, server, 'x').run();
    expect(cluster.peers.map(({ min }) => min)).toEqual([0, 0, 0, 0]);
  });

  test('never raises a server’s own Done', () => {
    const cluster = new BasicTestCluster(2, { tellDone: 'all' });
    const message = { kind: 'accepted', ballot: { round: 1, server: 1 }, seq: 9, done: 5 } as const;
    cluster.deliver({ from: 2, to: 1, message: { ...message, allDone: 5 } });
    expect(cluster.peer(1)).toMatchObject({ done: [-1, 5], min: 0 });
  });
});
