import { describe, expect, test } from 'vitest';
import { MultiTestCluster } from '#testing/protocols/multi.testkit';
import { LeaderHarness } from './leaderHarness.testkit.ts';

// How edition 2 of the correct protocol differs from edition 1.

const editions = [1, 2] as const;

describe('a command of the same text', () => {
  test.each(editions)('is the same command when a clerk retries: edition %i', (edition) => {
    const harness = new LeaderHarness(3, { edition }).lead().request('inc').request('inc');
    expect([harness.rules, harness.proposals]).toEqual([['leader.proposeNothing'], '1=inc']);
  });

  test.each([
    [1, '1=inc'],
    [2, '1=inc 2=inc'],
  ] as const)('submitted directly: edition %i proposes %s', (edition, proposals) => {
    expect(new LeaderHarness(3, { edition }).lead().propose('inc').propose('inc').proposals).toBe(
      proposals,
    );
  });
});

describe('a candidate that hears of garbage-collected slots it has not applied', () => {
  const harnessFor = (edition: 1 | 2, executed: number) =>
    new LeaderHarness(3, { edition }).knows('', executed).campaign().p1b(1).p1b(2, { cleared: 3 });

  test('yields to a server that has', () => {
    const harness = harnessFor(2, 2);
    expect([harness.phase, harness.rules]).toEqual(['following', ['leader.leaveLead']]);
    expect(harness.p1b(3).rules).toEqual(['leader.ignorePromise']);
    // It waits longer than for a silent leader, so that the other server campaigns first.
    expect([1, 2, 3].map(() => harness.check().phase)).toEqual([
      'following',
      'following',
      'electing',
    ]);
  });

  test('leads when it has applied them itself, and in the first edition', () => {
    expect([harnessFor(2, 3).phase, harnessFor(1, 0).phase]).toEqual(['leading', 'leading']);
  });
});

describe('a server that lost its disk', () => {
  /** Everything is executed and garbage-collected when S3 restarts with an empty disk. */
  function lost(edition: 1 | 2): MultiTestCluster {
    const cluster = new MultiTestCluster(3, { edition })
      .campaign(1)
      .run()
      .propose(1, 'a', 'b')
      .run();
    for (let i = 0; i < 3; i++) cluster.beat(1).run();
    expect(cluster.status(2, 1, 2)).toBe('cleared, cleared');
    return cluster.forget(3);
  }

  test.each(editions)('reports what it lacks: edition %i', (edition) => {
    const cluster = lost(edition).beat(1);
    cluster.deliver(cluster.take(({ to }) => to === 3));
    expect(cluster.effects).toContainEqual(
      expect.objectContaining({ rule: 'learner.lost', because: { from: 1, slot: 1 } }),
    );
  });

  test('still votes for another', () => {
    const cluster = lost(2)
      .campaign(3)
      .run(({ from, to }) => from !== 1 && to !== 1);
    expect(cluster.roles.slice(1)).toEqual(['following', 'following']);
    for (let i = 0; i < 3; i++) cluster.check(2);
    cluster.run(({ from, to }) => from !== 1 && to !== 1);
    expect(cluster.roles[1]).toBe('leading');
    cluster.propose(2, 'c').run(({ from, to }) => from !== 1 && to !== 1);
    expect(cluster.executed(2)).toBe(3);
  });
});
