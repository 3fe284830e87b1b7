import { describe, expect, test } from 'vitest';
import { naiveSearch } from '#testing/engine/safety/naive.testkit';
import { withPurityChecked } from '#testing/engine/safety/purity.testkit';
import { runSystemSearch } from '#testing/engine/safety/searches.testkit';
import {
  createExploreRequest,
  SMALL_PMMC,
  START_SCRIPTS,
} from '#testing/engine/scenario/requests.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { type ClusterSystem, createClusterSystem } from './clusterSystem.ts';

// Three independent searches must agree on the state counts of this project's own machines.

/** Removes the ghost state, so that it does not split states the servers cannot distinguish. */
function unwatched(system: ClusterSystem): ClusterSystem {
  const { watch: _watch, check: _check, ...machines } = system;
  return {
    ...machines,
    receive(...asked) {
      const reaction = system.receive(...asked);
      return reaction && { node: reaction.node, sent: reaction.sent };
    },
  };
}

const CASES = {
  'basic, 3 peers, 1 instance, 2 proposers': {
    request: createExploreRequest(START_SCRIPTS.basic),
    limits: { timeouts: 0, calls: 0 },
    states: 12_919,
  },
  'multi, 3 peers, 1 command, 2 ballots': {
    request: createExploreRequest(
      START_SCRIPTS.multi,
      { protocol: 'multi' },
      { bounds: { rounds: 1 } },
    ),
    limits: { timeouts: 0, calls: 0 },
    states: 2_552,
  },
  // S1 leads with the votes of S1 and S3, and a is decided. S2 does not know this, and tries to
  // lead and propose b in that slot.
  'pmmc, 2 leaders, 3 acceptors, 2 replicas, 2 commands, a ballot each': {
    request: createExploreRequest(
      [
        { deliver: { kind: 'p1a', from: 'S1', to: 'S3' } },
        { deliver: { kind: 'p1b', from: 'S3', to: 'S1' } },
        { drop: { kind: 'p1a', from: 'S1', to: 'S2' } },
        { drop: { kind: 'p1a', from: 'S2', to: 'S1' } },
        START_SCRIPTS.pmmc[0],
        { drop: { kind: 'propose', from: 'S1', to: 'S2' } },
        { drop: { kind: 'p2a', from: 'S1', to: 'S2' } },
        { deliver: { kind: 'p2a', from: 'S1', to: 'S3' } },
        { deliver: { kind: 'p2b', from: 'S3', to: 'S1' } },
        START_SCRIPTS.pmmc[1],
        { drop: { kind: 'propose', from: 'S2', to: 'S1' } },
      ],
      SMALL_PMMC,
      { bounds: { rounds: 0 } },
    ),
    limits: { timeouts: 0, calls: 0 },
    states: 1_762,
  },
};

describe.each(Object.entries(CASES))('%s', (_name, { request, limits, states }) => {
  const createSystem = () => unwatched(createClusterSystem(request));

  test('breadth first and depth first give the same counts', { tags: ['slow'] }, () => {
    const system = createSystem();
    const { generated, ...breadth } = runSystemSearch(system, { limits });
    expect(breadth.states).toBe(states);
    expect(runSystemSearch(system, { limits, order: 'depth' })).toMatchObject({
      states,
      generated,
    });
  });

  test('the naive reference gives them too', { tags: ['slow', 'soak'] }, () => {
    const system = createSystem();
    const { generated, depth } = runSystemSearch(system, { limits });
    expect(naiveSearch(system, limits)).toMatchObject({ states, generated, depth });
  });
});

test('a small PMMC is exhausted from its very beginning, and is safe', {
  tags: ['slow', 'soak'],
}, () => {
  const request = createExploreRequest(START_SCRIPTS.pmmc, SMALL_PMMC, { bounds: { rounds: 0 } });
  const searched = runSystemSearch(createClusterSystem(request), {
    limits: { timeouts: 0, calls: 0 },
  });
  expect(searched).toMatchObject({ states: 301_640, isComplete: true, property: null });
});

describe('with ghost facts, and every property checked', {
  tags: ['slow'],
}, () => {
  test.each(
    sampleCases([
      [
        'basic, one proposer',
        createExploreRequest(START_SCRIPTS.basic.slice(0, 1)),
        { timeouts: 0, calls: 0 },
      ],
      [
        'multi',
        createExploreRequest(START_SCRIPTS.multi, { protocol: 'multi' }),
        { timeouts: 0, calls: 0 },
      ],
    ]),
  )('%s: the same count, and all of it safe', (_name, request, limits) => {
    const system = createClusterSystem(request);
    const breadth = runSystemSearch(withPurityChecked(system), { limits });
    const naive = naiveSearch(system, limits);
    expect([breadth.property, naive.broken]).toEqual([null, null]);
    expect([breadth.states, breadth.generated]).toEqual([naive.states, naive.generated]);
    expect(breadth.isComplete).toBe(true);
  });
});
