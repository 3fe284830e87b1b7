import { describe, expect, test } from 'vitest';
import {
  createClusterWithLeader,
  MultiTestCluster,
  showLog,
} from '#testing/protocols/multi.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { isPhase2Message } from './messages.ts';

const LOGS = { sync: 'logs', edition: 3 } as const;

/** S3 misses the accept for slot 1. */
const createHole = (settings) =>
  createClusterWithLeader(3, settings).propose(1, 'a').run(onlyBetween(1, 2));

test('the next accept fills a hole, with no vote there and no extra message', () => {
  const [logs, heartbeats] = [LOGS, {}].map((one) => createHole(one).propose(1, 'b').run());
  expect(logs.status(3, 1, 2)).toBe('chosen a, accepted b');
  expect(logs.votes(3)).toBe('2=1.S1:b');
  expect(heartbeats.status(3, 1, 2)).toBe('empty, accepted b');
  expect(logs.sent).toHaveLength(heartbeats.sent.length);
});

test('without the setting, messages have no field for a log, which digests would cover', () => {
  const sent = createHole({}).sent.map(({ message }) => message);
  expect(sent.filter(isPhase2Message).map((one) => 'decided' in one)).toEqual([
    false,
    false,
    false,
  ]);
});

test('an accept and its reply share their sender’s log', () => {
  const cluster = createHole(LOGS).propose(1, 'b');
  const accept = cluster.take(({ to }) => to === 3);
  expect(accept.message.decided).toBe(cluster.state(1).learner.context.decided);
  const reply = cluster.deliver(accept).take(({ from }) => from === 3);
  expect(reply.message.decided).toBe(cluster.state(3).learner.context.decided);
});

test('a resent accept carries the current log, with the decisions after a hole', () => {
  const cluster = createClusterWithLeader(3, LOGS).propose(1, 'a', 'b');
  cluster.run(({ message, to }) => message.slot === 2 && to !== 3);
  cluster.beat(1).beat(1).beat(1);
  cluster.run(({ message }) => message.kind === 'p2a');
  expect(cluster.status(3, 1, 2)).toBe('accepted a, chosen b');
  expect(cluster.executed(3)).toBe(0);
});

test('heartbeats catch up an idle cluster, and collected slots are not carried', () => {
  const cluster = createHole(LOGS).beat(1).run();
  expect(cluster.log(3)).toBe('1=a');
  cluster.beat(1).run().propose(1, 'b');
  expect(showLog(cluster.wires[0].message.decided)).toBe('');
});

test('a log does not bring back a slot that its receiver has collected', () => {
  const cluster = createHole(LOGS).beat(1).run().beat(1).run().propose(1, 'b').run();
  expect(showLog(cluster.sent.at(-1).message.decided)).toBe('1=a');
  expect(cluster.log(1)).toBe('2=b');
});

describe('a replaced leader that learns the winning value from a reply', () => {
  function replaceLeader(bugs = []) {
    const cluster = new MultiTestCluster(7, LOGS, bugs).campaign(1).run();
    const lateAccept = cluster.propose(1, 'loser').take(({ to }) => to === 3);
    cluster.run(onlyBetween(1, 2));
    const majority = onlyBetween(4, 5, 6, 7);
    cluster.campaign(7).run(majority).propose(7, 'winner').run(majority);
    // S3 rejects this accept but merges its log. It has promised only S1's ballot, so its next
    // reply does not depose S1.
    cluster.propose(7, 'next').run(({ to }) => to === 3);
    cluster.deliver(lateAccept).run();
    expect([cluster.roles[0], cluster.log(1)]).toEqual(['leading', '1=winner']);
    return cluster;
  }

  test('does not make a follower decide the losing vote by a heartbeat', () => {
    expect(replaceLeader().beat(1).run(onlyBetween(1, 2)).status(2, 1)).toBe('accepted loser');
  });

  test('passes the winner on with its next accept', () => {
    const cluster = replaceLeader().propose(1, 'more');
    expect(cluster.wires[0].message.decidedUpTo).toBe(0);
    expect(cluster.run(onlyBetween(1, 2)).status(2, 1)).toBe('chosen winner');
  });

  test('misleads the follower under a bug that announces every applied slot', () => {
    const cluster = replaceLeader(['never-steps-down']);
    expect(cluster.beat(1).run(onlyBetween(1, 2)).status(2, 1)).toBe('chosen loser');
  });
});
