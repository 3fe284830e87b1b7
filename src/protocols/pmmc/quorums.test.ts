import { describe, expect, test } from 'vitest';
import { PmmcTestCluster } from './pmmc.testkit.ts';

describe.each([
  { half: [3], next: 4 },
  { half: [3, 4], next: 5 },
])('when exactly half of the acceptors ($half.length) have answered', ({ half, next }) => {
  const acceptors = Array.from({ length: 2 * half.length }, (_, i) => i + 3);
  const createCluster = () =>
    new PmmcTestCluster(2 + acceptors.length, {
      roles: { replicas: [1], leaders: [2], acceptors },
    });

  test('a scout needs one more promise', () => {
    const cluster = createCluster().ask('p1a', 2, ...half);
    expect(cluster.leader(2)).toBe('scouting 0.S2');
    expect(cluster.ask('p1a', 2, next).leader(2)).toBe('active 0.S2');
  });

  test('a commander needs one more vote', () => {
    const cluster = createCluster().run().propose(1, 'a').pass('propose', 1, 2);
    expect(cluster.ask('p2a', 2, ...half).said).toEqual([]);
    expect(cluster.ask('p2a', 2, next).said).toEqual(['decision S1']);
  });
});
