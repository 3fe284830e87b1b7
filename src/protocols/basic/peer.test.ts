import { describe, expect, test } from 'vitest';
import { getAt } from '#lib/intMap';
import { formatTimerEffects, getFiredRules } from '#testing/protocols/effects.testkit';
import { BasicTestCluster } from '#testing/protocols/testCluster.testkit';
import { onlyBetween, type TestEnvelope } from '#testing/simulator/testNetwork.testkit';
import { BASIC_MESSAGE_KINDS, type BasicMessage, isBasicReply } from './messages.ts';

const requests = (sent: readonly TestEnvelope<BasicMessage>[]) =>
  sent.filter(({ message }) => !isBasicReply(message));

describe('Start and Status', () => {
  test('a single proposer is heard by all (T-P01.1)', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'hello').run();
    expect(cluster.statuses(0)).toEqual(['decided hello', 'decided hello', 'decided hello']);
  });

  test('Status of an unstarted instance is pending, and has no side effects', () => {
    const cluster = new BasicTestCluster(3);
    const before = cluster.peer(1);
    expect(cluster.status(1, 5)).toBe('pending');
    expect(cluster.peer(1)).toBe(before);
    expect(cluster.sent).toEqual([]);
  });

  test('Start on a decided instance with another value changes nothing (T-P09)', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run().start(2, 0, 'y').run();
    expect(cluster.statuses(0)).toEqual(['decided x', 'decided x', 'decided x']);
  });

  test('Start joins an instance that another peer has started', () => {
    const cluster = new BasicTestCluster(3)
      .start(1, 0, 'x')
      .start(2, 0, 'y')
      .start(3, 0, 'z')
      .run();
    for (let seq = 0; cluster.status(1, 0) === 'pending'; seq = (seq + 1) % 3)
      cluster.retry(seq + 1, 0).run();
    expect(new Set(cluster.statuses(0)).size).toBe(1);
  });

  test('one Start suffices although the network is down at that moment', () => {
    const cluster = new BasicTestCluster(5).start(2, 0, 'x').run(onlyBetween(2, 4));
    expect(cluster.status(2, 0)).toBe('pending');
    cluster.retry(2, 0).run(onlyBetween(2, 3, 4));
    expect(cluster.statuses(0)).toEqual([
      'pending',
      'decided x',
      'decided x',
      'decided x',
      'pending',
    ]);
  });

  test('Start below Min is ignored', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run();
    for (const server of [1, 2, 3]) cluster.done(server, 0).start(server, server, 'p').run();
    const before = cluster.peer(2);
    cluster.start(2, 0, 'again');
    expect(cluster.peer(2)).toBe(before);
    expect(getFiredRules(cluster.effects)).toEqual(['library.startForgotten']);
    expect(cluster.wires).toEqual([]);
    expect(cluster.status(2, 0)).toBe('forgotten');
  });

  test('a fired timer of an instance without a record does nothing', () => {
    const cluster = new BasicTestCluster(3).retry(1, 7);
    expect(cluster.effects).toEqual([]);
    expect(cluster.peer(1).instances.size).toBe(0);
  });
});

describe('instances are independent (LIB-independent)', () => {
  test('they are decided out of order (T-P01.4)', () => {
    const cluster = new BasicTestCluster(3)
      .start(1, 7, '700')
      .start(1, 6, '600')
      .start(2, 5, '500')
      .run();
    expect([5, 6, 7].map((seq) => cluster.status(3, seq))).toEqual([
      'decided 500',
      'decided 600',
      'decided 700',
    ]);
    cluster.start(1, 4, '400').start(2, 3, '300').run();
    expect([3, 4].map((seq) => cluster.status(1, seq))).toEqual(['decided 300', 'decided 400']);
    expect(cluster.peer(1).max).toBe(7);
  });

  test('a message for one leaves the records of all others identical', () => {
    const cluster = new BasicTestCluster(3);
    for (const seq of [0, 1, 15, 16, 40]) cluster.start(1, seq, `v${seq}`);
    while (cluster.wires.length > 0) {
      const envelope = cluster.take(() => true);
      const before = cluster.peer(envelope.to).instances;
      cluster.deliver(envelope);
      for (const seq of [0, 1, 15, 16, 40].filter((other) => other !== envelope.message.seq))
        expect(getAt(cluster.peer(envelope.to).instances, seq)).toBe(getAt(before, seq));
    }
  });

  test('each has its own timer', () => {
    const cluster = new BasicTestCluster(3).start(1, 3, 'x');
    expect(formatTimerEffects(cluster.effects)).toEqual(['+retry 3 40..80']);
  });
});

describe('the local acceptor is a function call', () => {
  test('no message ever goes to its own sender', () => {
    const cluster = new BasicTestCluster(5)
      .start(1, 0, 'x')
      .start(3, 0, 'y')
      .run()
      .retry(1, 0)
      .run();
    expect(cluster.sent.filter(({ from, to }) => from === to)).toEqual([]);
  });

  test('a deaf proposer still gets its own vote', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x');
    expect(getAt(cluster.peer(1).instances, 0)?.proposer.context.promises).toHaveLength(1);
    cluster.run(onlyBetween(1, 2));
    expect(cluster.status(1, 0)).toBe('decided x');
  });

  test('a cluster of one decides within the call, without a message or a timer left', () => {
    const cluster = new BasicTestCluster(1).start(1, 0, 'x');
    expect(cluster.status(1, 0)).toBe('decided x');
    expect(cluster.sent).toEqual([]);
    expect(formatTimerEffects(cluster.effects).at(-1)).toBe('-retry 0');
  });
});

describe('the message minimum (LIB-budget)', () => {
  test.each([2, 3, 4, 5, 6, 7, 8, 9])('%i servers: 3(N-1) requests, 2(N-1) replies', (servers) => {
    const { sent } = new BasicTestCluster(servers).start(1, 0, 'x').run();
    expect(requests(sent)).toHaveLength(3 * (servers - 1));
    expect(sent).toHaveLength(5 * (servers - 1));
  });
});

describe('Done and Min', () => {
  test('Min is 0 and Max is -1 at first', () => {
    expect(new BasicTestCluster(3).peer(1)).toMatchObject({ min: 0, max: -1 });
  });

  test('Done is monotone, whatever the order of the calls', () => {
    const cluster = new BasicTestCluster(1).done(1, 3).done(1, 7).done(1, 5).done(1, -1);
    expect(cluster.peer(1)).toMatchObject({ done: [7], min: 8 });
  });

  test('Done discards nothing until the other servers have called it', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run().done(1, 0);
    expect(cluster.peer(1).min).toBe(0);
    expect(cluster.status(1, 0)).toBe('decided x');
  });

  test('Done travels on every kind of message', () => {
    const cluster = new BasicTestCluster(3, { announce: 'until-answered' });
    for (const server of [1, 2, 3]) cluster.done(server, 9);
    cluster.start(1, 20, 'x').start(2, 20, 'y').run().retry(1, 20).run();
    expect(new Set(cluster.sent.map(({ message }) => message.kind))).toEqual(
      new Set(BASIC_MESSAGE_KINDS),
    );
    for (const { message } of cluster.sent) expect(message.done).toBe(9);
  });

  test('a message carries the Done at its sending, and older messages lower nothing', () => {
    const cluster = new BasicTestCluster(3).done(2, 1).start(2, 9, 'x');
    const old = cluster.take(({ to }) => to === 1);
    cluster.done(2, 5).start(2, 10, 'y');
    cluster.deliver(cluster.take(({ to, message }) => to === 1 && message.seq === 10));
    expect(cluster.peer(1).done).toEqual([-1, 5, -1]);
    cluster.deliver(old);
    expect(cluster.peer(1).done).toEqual([-1, 5, -1]);
  });

  test('replies publish Done too: one proposer is enough for all to forget', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run();
    for (const server of [1, 2, 3]) cluster.done(server, 0);
    cluster.start(1, 1, 'y').run();
    expect(cluster.peer(1).min).toBe(1);
    cluster.start(1, 2, 'z').run();
    expect(cluster.peers.map(({ done }) => done[0])).toEqual([0, 0, 0]);
  });

  test('Min is over ALL peers, one that was never heard of included', () => {
    const cluster = new BasicTestCluster(5);
    for (const server of [1, 2, 3, 4]) cluster.done(server, 4);
    for (const server of [1, 2, 3, 4])
      cluster.start(server, server, 'x').run(onlyBetween(1, 2, 3, 4));
    expect(cluster.peer(1)).toMatchObject({ done: [4, 4, 4, 4, -1], min: 0 });
    cluster.done(5, 3).start(5, 9, 'y').run();
    expect(cluster.peers.map(({ min }) => min)).toEqual([4, 4, 4, 4, 4]);
  });

  test('T-P03: the least of all Dones counts', () => {
    const cluster = new BasicTestCluster(6);
    [0, 1, 6, 7].forEach((seq, i) => {
      cluster.start((i % 3) + 1, seq, `${seq}`).run();
    });
    expect(cluster.peers.map(({ min }) => min)).toEqual([0, 0, 0, 0, 0, 0]);
    for (const { self } of cluster.peers) cluster.done(self, self === 1 ? 0 : 1);
    for (const { self } of cluster.peers) cluster.start(self, 8 + self, 'xx').run();
    expect(cluster.peers.map(({ min }) => min)).toEqual([1, 1, 1, 1, 1, 1]);
  });
});

describe('garbage collection', () => {
  /** Three peers that decided 0 to 4 and forgot 0 to 2. */
  function forgotten(): BasicTestCluster {
    const cluster = new BasicTestCluster(3);
    for (let seq = 0; seq < 5; seq++) cluster.start(1, seq, `secret${seq}`).run();
    for (const server of [1, 2, 3]) cluster.done(server, 2);
    for (const server of [1, 2, 3]) cluster.start(server, 4 + server, 'p').run();
    return cluster;
  }

  test('is final and reported by Status', () => {
    const cluster = forgotten();
    expect(cluster.peers.map(({ min }) => min)).toEqual([3, 3, 3]);
    expect(cluster.statuses(2)).toEqual(['forgotten', 'forgotten', 'forgotten']);
    expect(cluster.status(1, 3)).toBe('decided secret3');
  });

  test('deletes the records and the values in them (T-P05)', () => {
    for (const peer of forgotten().peers) {
      expect(getAt(peer.instances, 2)).toBeUndefined();
      const text = JSON.stringify(peer);
      for (const seq of [0, 1, 2]) expect(text).not.toContain(`secret${seq}`);
      expect(text).toContain('secret3');
    }
  });

  test('leaves Max where it was (T-P06)', () => {
    const cluster = new BasicTestCluster(3);
    for (let seq = 0; seq <= 10; seq++) cluster.start(1, seq, 'y').run();
    for (const server of [1, 2, 3]) cluster.done(server, 10);
    for (const server of [1, 2, 3]) cluster.start(server, 11, 'z').run();
    expect(cluster.peers.map(({ min, max }) => [min, max])).toEqual([
      [11, 11],
      [11, 11],
      [11, 11],
    ]);
    for (const server of [1, 2, 3]) cluster.done(server, 11);
    for (const server of [1, 2, 3]) cluster.start(server, 11, 'z');
    cluster.run();
    expect(cluster.peers.map(({ max }) => max)).toEqual([11, 11, 11]);
    expect(cluster.peers.map(({ min, instances }) => [min, instances.size])).toEqual([
      [12, 0],
      [12, 0],
      [12, 0],
    ]);
  });

  test('cancels only the timers of proposers in forgotten instances', () => {
    const cluster = new BasicTestCluster(2)
      .start(1, 0, 'x')
      .run()
      .start(1, 1, 'y')
      .start(1, 2, 'z');
    cluster.wires.length = 0;
    cluster.done(1, 1).done(2, 1).start(2, 3, 'p');
    cluster.deliver(cluster.take(({ to }) => to === 1));
    expect(cluster.peer(1).min).toBe(2);
    expect(formatTimerEffects(cluster.effects)).toEqual(['-retry 1']);
  });

  test.each(BASIC_MESSAGE_KINDS)('a late %s re-creates nothing', (kind) => {
    const cluster = new BasicTestCluster(3, { announce: 'until-answered' });
    cluster.start(1, 0, 'x').start(2, 0, 'y').run().retry(1, 0).run();
    const old = cluster.sent.filter(({ message }) => message.kind === kind);
    expect(old.length).toBeGreaterThan(0);
    for (const server of [1, 2, 3]) cluster.done(server, 0);
    for (const server of [1, 2, 3]) cluster.start(server, server, 'p').run();
    for (const envelope of old) {
      const before = cluster.peer(envelope.to);
      cluster.deliver(envelope);
      expect(cluster.peer(envelope.to)).toBe(before);
      expect(getFiredRules(cluster.effects)).toEqual(['library.ignoreForgotten']);
      const { ballot } = envelope.message;
      const refusal = { kind: 'reject', phase: kind, ballot, promised: ballot };
      const roleMessages = {
        prepare: refusal,
        accept: refusal,
        decided: { kind: 'ack', ballot, attempt: 0 },
      };
      const roleMessage = roleMessages[kind as 'prepare'];
      const message = { ...roleMessage, seq: 0, done: 0 };
      const answers = roleMessage ? [{ from: envelope.to, to: envelope.from, message }] : [];
      expect(cluster.wires.splice(0)).toEqual(answers);
    }
  });

  test('a proposer learns from the rejections that it may forget the instance too (L-gc)', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run();
    for (const server of [1, 2, 3]) cluster.done(server, 0);
    cluster.start(1, 1, 'y').run(({ from, to }) => from === 1 || to === 1);
    expect(cluster.peers.map(({ min }) => min)).toEqual([1, 0, 0]);
    cluster.start(3, 0, 'late').run();
    expect(cluster.peer(3)).toMatchObject({ done: [0, 0, 0], min: 1 });
    expect(cluster.status(3, 0)).toBe('forgotten');
  });

  test('a message for a forgotten instance still brings its Done', () => {
    const cluster = forgotten();
    const message = { kind: 'accepted', ballot: { round: 1, server: 1 }, seq: 0, done: 4 } as const;
    cluster.deliver({ from: 2, to: 1, message });
    expect(cluster.peer(1).done).toEqual([2, 4, 2]);
  });

  test('a message whose own Done moves Min past its instance is not handled', () => {
    const cluster = new BasicTestCluster(2).done(1, 0).done(2, 0).start(2, 0, 'x').run();
    expect(cluster.peer(1)).toMatchObject({ min: 1, max: 0 });
    expect(cluster.peer(1).instances.size).toBe(0);
  });
});

describe('a crash with the disk intact', () => {
  test('keeps promises, votes, decisions, Done, Min and Max; proposers are gone', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run().done(1, 0).start(1, 4, 'y');
    const before = cluster.peer(1);
    cluster.crash(1);
    const after = cluster.peer(1);
    expect(after).toMatchObject({ done: before.done, min: before.min, max: before.max });
    expect(cluster.status(1, 0)).toBe('decided x');
    expect(getAt(after.instances, 4)?.acceptor).toEqual(getAt(before.instances, 4)?.acceptor);
    expect(getAt(after.instances, 4)?.proposer.value).toBe('idle');
  });

  test('a restarted proposer never reuses a ballot', () => {
    const cluster = new BasicTestCluster(3).start(1, 0, 'x').run(() => false);
    cluster.crash(1);
    cluster.start(1, 0, 'y');
    expect(cluster.wires.map(({ message }) => message.ballot.round)).toEqual([2, 2]);
  });
});
