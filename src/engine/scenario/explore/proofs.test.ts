import { describe, expect, test } from 'vitest';
import { createProofRequest, getProofSizeWarning, type ProofClusterSize } from './proofs';

const SIZES: readonly ProofClusterSize[] = (['basic', 'multi'] as const).flatMap((protocol) =>
  ([3, 5] as const).flatMap((acceptors) =>
    [1, 2, 3].map((proposers) => ({ protocol, acceptors, proposers, rounds: 2 })),
  ),
);

describe.each(SIZES)('$protocol, $acceptors acceptors, $proposers proposers', (size) => {
  const { snapshot, bounds, scenario } = createProofRequest(size, []);

  test('starts when each proposer has proposed its own value and nothing is decided', () => {
    expect(snapshot.cue.failure).toBeNull();
    expect(snapshot.cue.remark).toBeNull();
    const { nodes, clerks, broken } = snapshot.world;
    expect(nodes).toHaveLength(size.acceptors);
    expect(clerks).toHaveLength(0);
    expect(broken).toBeUndefined();
    expect(snapshot.violations).toEqual([]);
    const proposers = Array.from({ length: size.proposers }, (_, i) => i + 1);
    const asks = size.protocol === 'basic' ? 'prepare' : 'p2a';
    const askers = snapshot.world.wires.filter(({ message }) => message.kind === asks);
    expect([...new Set(askers.map(({ from }) => from))].sort()).toEqual(proposers);
    expect(snapshot.facts.calls).toEqual([]);
  });

  test('is bounded in ballots and timers, so that it ends', () => {
    expect(bounds.rounds).toBe(2);
    expect(bounds.timeouts).toBeGreaterThan(0);
    expect(scenario.cluster.delivery).toBe('manual');
  });
});

test('enabled bugs are carried over', () => {
  const size: ProofClusterSize = { protocol: 'multi', acceptors: 3, proposers: 2, rounds: 1 };
  const { snapshot, scenario } = createProofRequest(size, ['late-rejections']);
  expect(scenario.cluster.broken).toEqual(['late-rejections']);
  expect(snapshot.world.broken).toEqual(['late-rejections']);
});

test('sizes known to be too large get a warning, and the smallest do not', () => {
  const size = { protocol: 'basic', acceptors: 3, proposers: 2, rounds: 1 } as const;
  expect(getProofSizeWarning(size)).toBeNull();
  expect(getProofSizeWarning({ ...size, acceptors: 5, proposers: 3, rounds: 3 })).not.toBeNull();
});
