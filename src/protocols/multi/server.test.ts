import { describe, expect, test } from 'vitest';
import { formatTimerEffects } from '#testing/protocols/effects.testkit';
import { log, MultiTestCluster, votes } from '#testing/protocols/multi.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { formatBallot } from '../shared/ballot.ts';
import { createMultiPeer } from './router.ts';
import type { MultiServer } from './server.ts';
import {
  firstNonCleared,
  getCommandAt,
  getMultiSlotStatus,
  isMultiLeader,
  lastNonEmpty,
  type MultiRecords,
} from './slots.ts';

const blank = new MultiTestCluster(3).state(1);

/** A server with these votes, decisions and garbage collection bound. */
function holding(given: string, decided: string, cleared = 0): MultiRecords {
  const { acceptor, learner } = blank;
  return {
    acceptor: { ...acceptor, context: { ...acceptor.context, accepted: votes(given) } },
    learner: { ...learner, context: { ...learner.context, decided: log(decided), cleared } },
  };
}

describe("DSLabs' status of a slot", () => {
  test('at first everything is empty', () => {
    expect([getMultiSlotStatus(blank, 1), getCommandAt(blank, 1)]).toEqual(['empty', null]);
    expect([firstNonCleared(blank), lastNonEmpty(blank)]).toEqual([1, 0]);
  });

  test('reports slots as accepted, chosen or garbage-collected', () => {
    const server = holding('3=1.S1:c 4=1.S2:z 6=1.S1:f', '4=d 5=e', 2);
    const slots = [1, 2, 3, 4, 5, 6, 7];
    expect(slots.map((slot) => getMultiSlotStatus(server, slot))).toEqual([
      'cleared',
      'cleared',
      'accepted',
      'chosen',
      'chosen',
      'accepted',
      'empty',
    ]);
    expect(slots.map((slot) => getCommandAt(server, slot))).toEqual([
      null,
      null,
      'c',
      'd',
      'e',
      'f',
      null,
    ]);
    expect([firstNonCleared(server), lastNonEmpty(server)]).toEqual([3, 6]);
  });

  test.each([
    ['a vote', '9=1.S1:i', '', 0, 9],
    ['a decision', '', '9=i', 0, 9],
    ['the last one cleared', '', '', 9, 9],
  ])('the last slot that is not empty may hold %s', (_what, given, decided, cleared, last) => {
    expect(lastNonEmpty(holding(given, decided, cleared))).toBe(last);
  });

  test('is local knowledge: a server that was away knows less than the others', () => {
    const cluster = new MultiTestCluster(3)
      .campaign(1)
      .run()
      .propose(1, 'a')
      .run(onlyBetween(1, 2));
    expect([1, 2, 3].map((server) => cluster.status(server, 1))).toEqual([
      'chosen a',
      'accepted a',
      'empty',
    ]);
    cluster.beat(1).run();
    expect([1, 2, 3].map((server) => cluster.status(server, 1))).toEqual([
      'chosen a',
      'chosen a',
      'chosen a',
    ]);
  });
});

test('only the leader believes it is the leader', () => {
  const cluster = new MultiTestCluster(3, { preemption: 'backoff' });
  const leading = () => cluster.states.map((server: MultiServer) => isMultiLeader(server));
  expect(leading()).toEqual([false, false, false]);
  cluster.campaign(1);
  expect(leading()).toEqual([false, false, false]);
  cluster.run().campaign(2).run();
  expect(cluster.roles).toEqual(['backing off', 'leading', 'following']);
  expect(leading()).toEqual([false, true, false]);
});

describe('a crash with the disk intact', () => {
  const highest = (cluster: MultiTestCluster, server: number) =>
    cluster.sent
      .filter(({ from, message }) => from === server && message.kind === 'p1a')
      .map(({ message }) => formatBallot(message.ballot))
      .at(-1);

  test('keeps promise, votes and log; a leader comes back as a follower and listens', () => {
    const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a', 'b');
    cluster.run(({ message }) => message.kind !== 'p2b' || message.slot === 1);
    const before = cluster.state(1);
    expect(isMultiLeader(before)).toBe(true);
    cluster.crash(1);
    const now = cluster.state(1);
    expect(now.acceptor).toEqual(before.acceptor);
    expect(now.learner).toEqual(before.learner);
    expect(cluster.status(1, 1, 2)).toBe('chosen a, accepted b');
    expect([now.leader.value, now.leader.context.proposals.size]).toEqual(['following', 0]);
    expect(cluster.said).toEqual([]);
    expect(formatTimerEffects(cluster.effects)).toEqual(['+heartbeatCheck 100..150']);
  });

  test('keeps the garbage collection bound', () => {
    const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a').run();
    for (let i = 0; i < 3; i++) cluster.beat(1).run();
    for (const server of [1, 2, 3]) {
      cluster.crash(server);
      expect(cluster.status(server, 1)).toBe('cleared');
      expect(cluster.executed(server)).toBe(1);
    }
  });

  test('a restarted leader never reuses its ballot', () => {
    const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a').run();
    cluster.crash(1).campaign(1);
    expect(highest(cluster, 1)).toBe('2.S1');
    cluster.run().propose(1, 'b').run();
    expect(cluster.log(1)).toBe('1=a 2=b');
  });

  test('neither does a candidate whose P1As were all lost', () => {
    const cluster = new MultiTestCluster(3, { toSelf: 'message' }).campaign(1);
    expect(highest(cluster, 1)).toBe('1.S1');
    cluster
      .run(() => false)
      .crash(1)
      .campaign(1);
    expect(highest(cluster, 1)).toBe('2.S1');
  });

  test('a restarted follower remembers the highest ballot and rejects lower ones', () => {
    const cluster = new MultiTestCluster(3).campaign(3).run().crash(2);
    expect(formatBallot(cluster.state(2).leader.context.seen)).toBe('1.S3');
    cluster.deliver({
      from: 1,
      to: 2,
      message: { kind: 'p1a', ballot: ballot('1.S1'), attempt: 0 },
    });
    expect(cluster.said).toEqual(['S1: p1b 1.S1 promised 1.S3 votes [] decided [] cleared 0 #0']);
    cluster.campaign(2);
    expect(highest(cluster, 2)).toBe('2.S2');
  });

  test('the durable state is serializable', () => {
    const cluster = new MultiTestCluster(3).campaign(1).run().propose(1, 'a').run();
    const kept = createMultiPeer().durable(cluster.state(1));
    expect(JSON.parse(JSON.stringify(kept))).toEqual(kept);
  });

  test('a single server leads again at once, with its log and the next ballot', () => {
    const cluster = new MultiTestCluster(1).propose(1, 'a').crash(1).propose(1, 'b');
    expect(cluster.roles).toEqual(['leading']);
    expect(formatBallot(cluster.state(1).leader.context.ballot)).toBe('2.S1');
    expect(cluster.log(1)).toBe('1=a 2=b');
  });
});
