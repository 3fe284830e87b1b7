import { describe, expect, test } from 'vitest';
import type { PmmcMessageKind } from './messages.ts';
import { PmmcTestCluster } from './pmmc.testkit.ts';

// The paper assumes reliable links. Liu, Chand and Stoller (2019) found which single losses its pseudo-code cannot survive.

/** One leader, S1, with replicas S1 and S2. All servers are acceptors. */
const ONE_LEADER = { roles: { replicas: [1, 2], leaders: [1] } } as const;

const lossOf = (kind: PmmcMessageKind) => {
  const lost = new Set<number>();
  // The first one to every server.
  return ({ to, message }: { to: number; message: { kind: string } }) => {
    if (message.kind !== kind || lost.has(to)) return true;
    lost.add(to);
    return false;
  };
};

describe('progress survives the loss of the first', () => {
  test.each(['p1a', 'p1b', 'p2a', 'p2b', 'decision', 'propose'] as const)('%s', (kind) => {
    const reaches = lossOf(kind);
    const cluster = new PmmcTestCluster(3, ONE_LEADER).run(reaches).propose(2, 'a').run(reaches);
    // A lost decision is noticed only when the next one arrives.
    cluster.propose(1, 'b').run(reaches).retry(3);
    expect(cluster.performed(1)).toMatch(/^(a b|b a)$/);
    expect(cluster.performed(2)).toBe(cluster.performed(1));
  });
});

describe('an acceptor that missed the P1A', () => {
  const missed = (bugs: readonly string[]) => {
    const cluster = new PmmcTestCluster(3, ONE_LEADER, { wrong: bugs }).run(({ to }) => to !== 3);
    // S2’s vote is lost, so that S3’s is needed.
    return cluster.propose(1, 'a').run(({ from }) => from !== 2);
  };

  test('gets it from the commander and can then accept', () => {
    const cluster = missed([]).retry(2);
    expect(cluster.performed(1)).toBe('a');
  });

  test('is mistaken for following another leader by a buggy commander', () => {
    const cluster = missed(['lower-ballot-preempts']);
    expect(cluster.commanders(1)).toEqual([]);
    expect(cluster.leader(1)).toBe('active 0.S1');
  });
});

describe('duplicate replies', () => {
  test('count once', () => {
    const cluster = new PmmcTestCluster(5, { roles: { replicas: [1], leaders: [1] } });
    const envelope = cluster.pass('p1a', 1, 2).take(({ message }) => message.kind === 'p1b');
    cluster.deliver(envelope).deliver(envelope);
    expect(cluster.rules).toEqual(['scout.late']);
    expect(cluster.leader(1)).toBe('scouting 0.S1');
  });
});

test('retries stop when nothing is outstanding', () => {
  const cluster = new PmmcTestCluster(3, ONE_LEADER).run().propose(2, 'a').run();
  expect(cluster.states.map(({ isRetrying }) => isRetrying)).toEqual([false, false, false]);
});
