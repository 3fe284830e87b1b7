import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonicalJson } from '#lib/json';
import {
  type NaiveWorld,
  naiveModelSearch,
  naiveSearch,
  naiveSteps,
  naiveWorld,
} from '#testing/engine/safety/naive.testkit';
import {
  getSearchCounts,
  runModelSearch,
  runSystemSearch,
} from '#testing/engine/safety/searches.testkit';
import type { ActorSystem, SystemAction } from './actorSystem.ts';
import { createActorSystemSearch } from './explore.ts';
import type { SearchLimits } from './limits.ts';
import { abdRegister } from './models/abdRegister.testkit.ts';
import { abstractPaxos } from './models/abstractPaxos.testkit.ts';
import { paxosRegister, paxosRegisterWithIgnores } from './models/paxosRegister.testkit.ts';
import { randomSystem } from './models/randomSystem.testkit.ts';
import { singleCopyRegister } from './models/singleCopyRegister.testkit.ts';
import { twoPhaseCommit } from './models/twoPhaseCommit.testkit.ts';
import { votingModel } from './models/voting.testkit.ts';
import type { RowModel } from './rowModel.ts';

const [BREADTH, DEPTH] = [{ order: 'breadth' }, { order: 'depth' }] as const;

describe('breadth first, depth first and the naive reference give the same counts', () => {
  test.each<[name: string, model: RowModel]>([
    ['abstract Paxos, 1 acceptor', abstractPaxos({ acceptors: 1, ballots: 2, values: 1 })],
    ['abstract Paxos, 3 acceptors', abstractPaxos({ acceptors: 3, ballots: 2, values: 2 })],
    [
      'abstract Paxos, but for names',
      abstractPaxos({ acceptors: 3, ballots: 2, values: 2, isSymmetric: true }),
    ],
    ['voting', votingModel({ acceptors: 3, ballots: 2, values: 2, isSymmetric: true })],
    ['two-phase commit', twoPhaseCommit(4)],
  ])('of %s', (_name, model) => {
    const naive = naiveModelSearch(model);
    expect(naive.states).toBeGreaterThan(20);
    expect(naive).toMatchObject({ broken: null });
    expect(getSearchCounts(runModelSearch(model, BREADTH))).toEqual(getSearchCounts(naive));
    for (const other of [runModelSearch(model, DEPTH), naiveModelSearch(model, 'depth')]) {
      expect(other).toMatchObject({ states: naive.states, generated: naive.generated });
    }
  });

  // biome-ignore lint/suspicious/noExplicitAny: systems of any kind
  test.each<[name: string, system: ActorSystem<any, any, any>, limits: SearchLimits]>([
    ['the Paxos register', paxosRegister(3, 1), {}],
    ['the Paxos register with a lost message', paxosRegister(3, 1), { losses: 1 }],
    ['the Paxos register with a message twice', paxosRegister(3, 1), { duplications: 1 }],
    ['the forgetful Paxos register', paxosRegisterWithIgnores(3, 1), { duplications: 1 }],
    ['one copy', singleCopyRegister(1, 2), {}],
    ['one copy with lost messages', singleCopyRegister(1, 2), { losses: 2 }],
    ['two copies and majorities', abdRegister(2, 2), {}],
  ])('of %s', (_name, system, limits) => {
    const naive = naiveSearch(system, limits);
    expect(naive.states).toBeGreaterThan(20);
    expect(naive).toMatchObject({ broken: null });
    expect(getSearchCounts(runSystemSearch(system, { ...BREADTH, limits }))).toEqual(
      getSearchCounts(naive),
    );
    const others = [
      runSystemSearch(system, { ...DEPTH, limits }),
      naiveSearch(system, limits, 'depth'),
    ];
    for (const other of others) {
      expect(other).toMatchObject({ states: naive.states, generated: naive.generated });
    }
  });
});

/**
 * Replays a path in the naive reference, returning its final state and what the last step violates.
 * Every step must be enabled.
 */
function endOf<N, M, G>(
  system: ActorSystem<N, M, G>,
  path: readonly SystemAction<M>[],
  limits: SearchLimits,
): { world: NaiveWorld<N, M, G>; broken: string | null } {
  let world = naiveWorld(system);
  let broken = system.check?.(world.nodes, world.ghost) ?? null;
  for (const action of path) {
    expect(broken).toBeNull();
    const text = canonicalJson(action);
    const step = naiveSteps(system, world, limits).find((it) => canonicalJson(it.action) === text);
    if (!step) throw new Error(`impossible: ${text}`);
    world = step.world;
    broken = step.broken ?? system.check?.(world.nodes, world.ghost) ?? null;
  }
  return { world, broken };
}

describe('random systems', () => {
  test('have the same states and shortest violation in every search', async () => {
    const seen = { violated: 0, exhausted: 0, bounded: 0 };
    await fc.assert(
      fc.property(randomSystem, ({ system, limits }) => {
        const naive = naiveSearch(system, limits);
        const result = runSystemSearch(system, { ...BREADTH, limits });
        if (naive.broken !== null) {
          seen.violated++;
          expect(result).toMatchObject({ verdict: 'violation', isShortest: true });
          expect(result.path).toHaveLength(naive.steps);
          expect(endOf(system, result.path ?? [], limits).broken).toBe(result.property);
          return;
        }
        seen[result.bounds.length > 0 ? 'bounded' : 'exhausted']++;
        expect(result).toMatchObject({ path: null, isComplete: true });
        expect(getSearchCounts(result)).toEqual(getSearchCounts(naive));
        const { states, generated } = naive;
        const depthFirst = runSystemSearch(system, { ...DEPTH, limits });
        expect(depthFirst).toMatchObject({ states, generated, coverage: result.coverage });
      }),
      { numRuns: 400 },
    );
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(20);
  });

  test('are violated by every path found, and walks find nothing shorter', async () => {
    let found = 0;
    await fc.assert(
      fc.property(randomSystem, fc.nat(), ({ system, limits }, seed) => {
        const shortest = runSystemSearch(system, { ...BREADTH, limits });
        const walks = { seed, count: 50 };
        const results = [
          runSystemSearch(system, { ...DEPTH, limits }),
          runSystemSearch(system, { walks, limits }),
          runSystemSearch(system, { walks, limits, shortest: true }),
        ];
        for (const result of results) {
          expect(result.verdict).toBe(shortest.verdict);
          if (result.path === null) continue;
          found++;
          expect(endOf(system, result.path, limits).broken).toBe(result.property);
          expect(result.path.length).toBeGreaterThanOrEqual(shortest.path?.length ?? 0);
        }
        expect(results[2]?.path?.length).toBe(shortest.path?.length);
        expect(results[2]?.isShortest).toBe(shortest.isShortest);
      }),
    );
    expect(found).toBeGreaterThan(50);
  });

  test('end in the same state after reordering for readability', async () => {
    let compared = 0;
    const sorted = (envelopes: readonly unknown[]) => envelopes.map(canonicalJson).sort();
    await fc.assert(
      fc.property(randomSystem, fc.nat(), ({ system, limits }, seed) => {
        const walks = { seed, count: 50 };
        const exploration = createActorSystemSearch(system, { now: () => 0, limits, walks });
        exploration.run({});
        const { path, property } = exploration.result;
        if (path === null) return;
        compared++;
        const { world, broken } = endOf(system, path, limits);
        expect(broken).toBe(property);
        const end = exploration.getFinalState(path);
        expect({ nodes: end?.nodes, ghost: end?.ghost, wires: sorted(end?.wires ?? []) }).toEqual({
          nodes: world.nodes,
          ghost: world.ghost,
          wires: sorted(world.wires),
        });
      }),
    );
    expect(compared).toBeGreaterThan(15);
  });
});
