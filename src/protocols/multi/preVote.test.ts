import { describe, expect, test } from 'vitest';
import { createClusterWithLeader } from '#testing/protocols/multi.testkit';
import { onlyBetween } from '#testing/simulator/testNetwork.testkit';
import { formatBallot } from '../shared/ballot.ts';

// The pre-vote policy: a follower that misses the leader asks the others first.

const five = () => createClusterWithLeader(5, { preemption: 'pre-vote' });
const FIRST = Array(5).fill('1.S1');
const ballots = (cluster: ReturnType<typeof five>) =>
  cluster.states.map(({ leader }) => formatBallot(leader.context.seen));

/** Runs consecutive checks without any message from the leader. */
function miss(cluster: ReturnType<typeof five>, server: number, checks: number) {
  for (let i = 0; i < checks; i++) cluster.check(server);
  return cluster;
}

describe('the only server that cannot hear the leader', () => {
  test('asks, learns that there is a leader, and does not depose it', () => {
    const cluster = miss(five(), 5, 3);
    expect(cluster.said).toEqual([1, 2, 3, 4].map((to) => `S${to}: pre-vote 1.S5 #1`));
    cluster.run();
    expect([cluster.roles[0], ballots(cluster)]).toEqual(['leading', FIRST]);
  });

  test('asks again at every check while cut off, and never campaigns', () => {
    const cluster = miss(five(), 5, 20).run(onlyBetween());
    expect([cluster.roles[4], ballots(cluster)]).toEqual(['following', FIRST]);
    expect(cluster.check(5).said[0]).toBe('S1: pre-vote 1.S5 #19');
    cluster.run().beat(1).run();
    expect(cluster.roles).toEqual(['leading', ...Array(4).fill('following')]);
  });

  test('a majority that is waiting for the first time still counts as having a leader', () => {
    const cluster = miss(five(), 5, 3);
    expect(cluster.said).toContain('S2: pre-vote 1.S5 #1');
    for (const server of [2, 3, 4]) cluster.check(server);
    cluster.run();
    expect([cluster.roles[4], ballots(cluster)]).toEqual(['following', FIRST]);
  });
});

describe('when the leader is gone', () => {
  test('the first server to find a majority that misses it campaigns and leads', () => {
    const cluster = five();
    for (const server of [2, 3]) miss(cluster, server, 2);
    const alive = onlyBetween(2, 3, 4, 5);
    miss(cluster, 4, 3).run(alive);
    expect(cluster.roles.slice(1)).toEqual(['following', 'following', 'leading', 'following']);
  });

  test('two of five are not enough', () => {
    const cluster = miss(five(), 2, 2);
    expect(miss(cluster, 4, 3).said).toContain('S2: pre-vote 1.S4 #1');
    cluster.run(onlyBetween(2, 3, 4, 5));
    expect(cluster.roles[3]).toBe('following');
  });

  test('duplicates and replies to an earlier pre-vote do not count', () => {
    const cluster = miss(miss(five(), 2, 2), 4, 3);
    cluster.deliver(cluster.take(({ to }) => to === 2));
    const answer = cluster.take(({ to }) => to === 4);
    for (let i = 0; i < 3; i++) cluster.deliver(answer);
    expect(cluster.roles[3]).toBe('following');
    const late = { ...answer, from: 3 };
    expect(cluster.check(4).deliver(answer).deliver(late).roles[3]).toBe('following');
  });

  test('a pre-vote’s ballot is never recorded as seen', () => {
    const cluster = miss(five(), 5, 3);
    cluster.deliver(cluster.take(({ to }) => to === 2));
    expect(cluster.state(2).leader.context.seen).toEqual({ round: 1, server: 1 });
  });
});
