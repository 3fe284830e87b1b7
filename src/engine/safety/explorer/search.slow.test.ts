import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  runModelSearch,
  runSearch,
  runSystemSearch,
} from '#testing/engine/safety/searches.testkit';
import type { ActorSystem, SystemAction } from './actorSystem.ts';
import { createActorSpace } from './actors/actorSpace.ts';
import { getReadingOrder } from './causality.ts';
import { createActorSystemSearch } from './explore.ts';
import { createModelSpace } from './modelSpace.testkit.ts';
import { abstractPaxos } from './models/abstractPaxos.testkit.ts';
import { paxosRegister, paxosRegisterWithIgnores } from './models/paxosRegister.testkit.ts';
import { randomSystem } from './models/randomSystem.testkit.ts';
import { singleCopyRegister } from './models/singleCopyRegister.testkit.ts';
import { createRandomWalks } from './randomWalks.ts';
import { replayLeniently } from './replay.ts';
import { createSearch, type SearchOptions } from './search.ts';
import { createShrinker } from './shrink.ts';
import { createStateRow, type StateSpace } from './stateSpace.ts';
import type { SearchHit } from './sweep.ts';

const now = () => 0;
const e1 = () => paxosRegister(3, 2);
const decided = (nodes: readonly { type: string; isDecided?: boolean }[]) =>
  nodes.some(({ isDecided }) => isDecided === true);

const mutant = abstractPaxos({
  acceptors: 3,
  ballots: 2,
  values: 2,
  mutant: 'two proposals in a ballot',
});

/** A counter that calls increment and crashes reset. Reaching 3 is a violation. */
const counting: ActorSystem<number, string> = {
  nodes: [0],
  wires: [],
  ghost: null,
  receive: () => null,
  moves: (_place, n) => [
    { kind: 'call', name: 'up' },
    ...(n > 0 ? [{ kind: 'crash', name: 'down' } as const] : []),
  ],
  move: (_place, n, { name }) => ({ node: name === 'up' ? n + 1 : 0, sent: [] }),
  check: ([n]) => (n === 3 ? 'below three' : null),
};

describe('each pair of a node and a message', () => {
  test('is stepped once, walks and sweep together', () => {
    const system = e1();
    const asked: string[] = [];
    const space = createActorSpace({
      ...system,
      receive(place, node, from, message) {
        asked.push(JSON.stringify([place, node, from, message]));
        return system.receive(place, node, from, message);
      },
    });
    const result = runSearch(space, { walks: { seed: 1, count: 20 } });
    expect(result).toMatchObject({ verdict: 'exhausted', states: 16_668 });
    expect(new Set(asked).size).toBe(asked.length);
    expect(result.coverage.handlerCalls).toBe(asked.length);
    expect(asked.length).toBeLessThan(1_000);
  });

  test('and each move', () => {
    let calls = 0;
    const move: typeof counting.move = (...args) => {
      calls++;
      return counting.move(...args);
    };
    const result = runSystemSearch(
      { ...counting, move, check: () => null },
      { limits: { calls: 9 } },
    );
    expect(result.states).toBe(10);
    expect(calls).toBe(9);
  });
});

test('removing ignored messages hides no node state', () => {
  const [all, fewer] = [e1(), paxosRegisterWithIgnores(3, 2)].map((system) => {
    const met = new Set<string>();
    const note = (nodes: readonly unknown[]) => {
      met.add(JSON.stringify(nodes));
      return null;
    };
    const { states } = runSystemSearch({ ...system, check: note });
    return { states, met: [...met].sort() };
  });
  expect(fewer?.states).toBeLessThan((all?.states ?? 0) / 2);
  expect(fewer?.met).toEqual(all?.met);
});

test('an incrementally updated fingerprint equals a recomputed one', async () => {
  let compared = 0;
  await fc.assert(
    fc.property(randomSystem, fc.nat(), ({ system, limits }, seed) => {
      const space = createActorSpace(system, limits);
      let [row, next] = [createStateRow(), createStateRow()];
      space.root(0, row);
      for (let i = 0; i < 30; i++) {
        const steps = space.list(row);
        if (steps.count === 0) return;
        const chosen = (seed + 7 * i) % steps.count;
        const { highs, lows } = steps;
        space.take(row, chosen, next);
        expect(space.fingerprint(next)).toEqual({ high: highs[chosen], low: lows[chosen] });
        compared++;
        [row, next] = [next, row];
      }
    }),
  );
  expect(compared).toBeGreaterThan(200);
});

test('actions and codes round-trip', () => {
  const space = createActorSpace(e1(), { losses: 1, duplications: 1 });
  const row = createStateRow();
  space.root(0, row);
  const steps = space.list(row);
  expect(steps.count).toBe(6);
  for (let i = 0; i < steps.count; i++) {
    const code = steps.codes[i] as number;
    expect(space.code(structuredClone(space.action(code)))).toBe(code);
  }
  expect(space.code({ type: 'move', place: 0, move: { kind: 'call', name: 'sing' } })).toBe(-1);
});

describe('a limit', () => {
  test.each<[name: string, limits: SearchOptions['limits'], bound: string]>([
    ['depth', { depth: 8 }, 'depth'],
    ['states', { states: 1_000 }, 'states'],
    ['memory', { bytes: 400_000 }, 'memory'],
  ])('of %s is enforced and reported', (_name, limits, bound) => {
    const result = runSystemSearch(e1(), { limits: limits ?? {} });
    expect(result).toMatchObject({ verdict: 'bounded', bounds: [bound], path: null });
    expect(result.isComplete).toBe(bound === 'depth');
    expect(result.states).toBeGreaterThan(100);
    expect(result.states).toBeLessThan(16_668);
    expect(result.depth).toBeLessThanOrEqual(limits?.depth ?? 21);
    expect(result.states).toBeLessThanOrEqual(limits?.states ?? 16_668);
    expect(result.bytes).toBeLessThanOrEqual(limits?.bytes ?? Number.POSITIVE_INFINITY);
  });

  test('of seconds is enforced and reported', () => {
    let ms = 0;
    const search = createSearch(createActorSpace(e1()), {
      now: () => ms++,
      limits: { seconds: 0.1 },
    });
    while (!search.run({ ms: 10 }));
    expect(search.result).toMatchObject({ verdict: 'bounded', bounds: ['seconds'] });
    expect(search.result.seconds).toBeCloseTo(0.1, 1);
  });

  test('that is not reached is not reported', () => {
    const limits = { depth: 22, states: 16_668, bytes: 100_000_000, seconds: 1 };
    expect(runSystemSearch(e1(), { limits })).toMatchObject({ verdict: 'exhausted', bounds: [] });
  });

  test('of calls or crashes bounds the model, which is then fully searched', () => {
    const limits = { calls: 2, crashes: 1 };
    expect(runSystemSearch(counting, { limits })).toMatchObject({
      verdict: 'bounded',
      bounds: ['calls', 'crashes'],
      isComplete: true,
      // (calls, crashes) used, and what is left of the calls: 00, 10, 20, 11 with 0, 21 with 0 or 1.
      states: 6,
    });
  });

  test('on node states also bounds the model', () => {
    const result = runSystemSearch({ ...counting, within: (_place, n) => n <= 2 });
    expect(result).toMatchObject({ verdict: 'bounded', bounds: ['within'], states: 3 });
  });
});

describe('a violation', () => {
  test('may be in the initial state', () => {
    const result = runSystemSearch({ ...counting, nodes: [3] });
    expect(result).toMatchObject({ verdict: 'violation', property: 'below three', path: [] });
  });

  test('is reported with decoded steps', () => {
    const result = runSystemSearch(counting);
    const up = { type: 'move', place: 0, move: { kind: 'call', name: 'up' } };
    expect(result).toMatchObject({ verdict: 'violation', path: [up, up, up], isShortest: true });
  });
});

describe('a goal', () => {
  test('is found by the shortest path', () => {
    const result = runSystemSearch({ ...e1(), goal: decided });
    expect(result).toMatchObject({ verdict: 'goal', property: null, isShortest: true });
    // A put, a prepare and its answer, an accept and its answer.
    expect(result.path).toHaveLength(5);
  });
});

describe('random walks', () => {
  test('find a violation without a sweep, and the path is shrunk', () => {
    const result = runModelSearch(mutant, { walks: { seed: 3, count: 2_000 } });
    expect(result).toMatchObject({ verdict: 'violation', states: 1, isShortest: false });
    expect(result.walked).toBeGreaterThan(result.walks);
    expect(result.path?.length).toBeLessThan(20);
  });

  test('are followed by a sweep when the shortest path is requested', () => {
    const result = runModelSearch(mutant, { walks: { seed: 3, count: 2_000 }, shortest: true });
    expect(result).toMatchObject({ verdict: 'violation', isShortest: true });
    expect(result.path).toHaveLength(9);
    expect(result.states).toBeGreaterThan(1);
  });

  test('are the same for the same seed and differ for another', () => {
    const runs = [1, 1, 2].map((seed) => runModelSearch(mutant, { walks: { seed, count: 2_000 } }));
    expect(runs[0]).toEqual(runs[1]);
    expect(runs[0]?.walked).not.toBe(runs[2]?.walked);
  });

  test('find what needs one message to be very late', () => {
    // A chain of thirty messages, and one that must come after all of them.
    const system: ActorSystem<{ links: number; isLate: boolean }, number> = {
      nodes: [{ links: 0, isLate: false }],
      wires: [-1, 1].map((message) => ({ from: 0, to: 0, message })),
      ghost: null,
      receive: (_place, node, _from, message) =>
        message < 0
          ? { node: { ...node, isLate: node.links === 30 }, sent: [] }
          : {
              node: { ...node, links: message },
              sent: message < 30 ? [{ to: 0, message: message + 1 }] : [],
            },
      moves: () => [],
      move: (_place, node) => ({ node, sent: [] }),
      check: ([node]) => (node?.isLate ? 'never late' : null),
    };
    const result = runSystemSearch(system, { walks: { seed: 1, count: 500 } });
    expect(result).toMatchObject({ verdict: 'violation', states: 1 });
    expect(result.path).toHaveLength(31);
  });

  test('stop at their time limit', () => {
    let ms = 0;
    const space = createActorSpace(e1());
    const walks = { seed: 1, count: 1_000_000, seconds: 0.05 };
    const search = createSearch(space, { now: () => ms++, walks });
    search.run({});
    expect(search.result).toMatchObject({ verdict: 'exhausted', states: 16_668 });
    expect(search.result.walks).toBeLessThan(100);
  });
});

describe('a slice', () => {
  test('ends after the given expansions, and the next resumes there', () => {
    const search = createSearch(createActorSpace(e1()), { now });
    const depths: number[] = [];
    while (!search.run({ expansions: 1_000 })) depths.push(search.progress.depth);
    expect(depths.length).toBeGreaterThanOrEqual(16);
    expect(depths).toEqual([...depths].sort((a, b) => a - b));
    expect(search.result).toEqual(runSystemSearch(e1()));
  });

  test('after the end does nothing', () => {
    const search = createSearch(createActorSpace(e1()), { now });
    search.run({});
    const { result } = search;
    expect(search.run({})).toBe(true);
    search.stop();
    expect(search.result).toEqual(result);
  });
});

describe('a path is reordered for readability', () => {
  test('one causal chain after the other', () => {
    //   0 -> 2 -> 4 and 1 -> 3 -> 5, and both before 6
    expect(getReadingOrder([[], [], [0], [1], [2], [3], [4, 5]])).toEqual([0, 2, 4, 1, 3, 5, 6]);
  });

  test('and is still valid, with the same result', async () => {
    let reordered = 0;
    await fc.assert(
      fc.property(randomSystem, ({ system, limits }) => {
        const exploration = createActorSystemSearch(system, { now, limits });
        exploration.run({});
        const found = runSystemSearch(system, { limits });
        const { path, property } = exploration.result;
        expect(property).toBe(found.property);
        expect(path?.length).toBe(found.path?.length);
        if (path === null) return;
        expect(endOf(createActorSpace(system, limits), path)).toBe(property);
        if (JSON.stringify(path) !== JSON.stringify(found.path)) reordered++;
      }),
      { numRuns: 300 },
    );
    expect(reordered).toBeGreaterThan(3);
  });

  test('so that a register is written before it is read', () => {
    const exploration = createActorSystemSearch(singleCopyRegister(2, 2), { now });
    exploration.run({});
    expect(exploration.result.path?.map((it) => it.type === 'deliver' && it.message.type)).toEqual([
      'put',
      'putOk',
      'get',
      'getOk',
    ]);
  });
});

/** The property that the last step of a path violates. Every step must be enabled. */
function endOf<M>(
  space: StateSpace<SystemAction<M>>,
  path: readonly SystemAction<M>[],
): string | null {
  let [row, next] = [createStateRow(), createStateRow()];
  space.root(0, row);
  let broken = space.verdict(space.check(row)).broken;
  for (const action of path) {
    const steps = space.list(row);
    const step = steps.codes.subarray(0, steps.count).indexOf(space.code(action));
    expect(step).toBeGreaterThanOrEqual(0);
    const byStep = steps.broken[step] as number;
    space.take(row, step, next);
    [row, next] = [next, row];
    broken = byStep !== 0 ? space.property(byStep) : space.verdict(space.check(row)).broken;
  }
  return broken;
}

test('an impossible path has no final state', () => {
  const exploration = createActorSystemSearch(counting, { now });
  const up = { type: 'move', place: 0, move: { kind: 'call', name: 'up' } } as const;
  const down = { type: 'move', place: 0, move: { kind: 'crash', name: 'down' } } as const;
  expect(exploration.getFinalState([up, up])).toEqual({ nodes: [2], wires: [], ghost: null });
  expect(exploration.getFinalState([down])).toBeNull();
});

describe('paths found by random walks are shrunk:', () => {
  test('no single step can be left out', () => {
    let checked = 0;
    for (let seed = 0; seed < 20; seed++) {
      const space = createModelSpace(mutant);
      const walks = createRandomWalks(space, { seed, count: 2_000 }, {});
      while (walks.advance());
      const found = walks.hit as SearchHit;
      const shrink = createShrinker(space, found);
      while (shrink.advance());
      const { codes, root, property } = shrink.hit;
      expect(replayLeniently(space, shrink.hit, property)).toEqual(codes);
      expect(codes.length).toBeLessThan(found.codes.length);
      codes.forEach((_, i) => {
        const fewer = { root, codes: codes.toSpliced(i, 1) };
        expect(replayLeniently(space, fewer, property)).toBeNull();
        checked++;
      });
    }
    expect(checked).toBeGreaterThan(9 * 20 - 1);
  });
});

test('a row model has no bounds of its own', () => {
  const space = createModelSpace(abstractPaxos({ acceptors: 1, ballots: 2, values: 1 }));
  expect(runSearch(space, { limits: { depth: 3 } })).toMatchObject({
    verdict: 'bounded',
    bounds: ['depth'],
    depth: 3,
  });
});

test('a message to an unknown node is rejected', () => {
  const system = {
    ...e1(),
    wires: [{ from: 0, to: 9, message: { type: 'get', request: 1 } as const }],
  };
  expect(() => runSystemSearch(system)).toThrow(RangeError);
});
