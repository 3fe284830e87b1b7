import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createRun } from '#engine/scenario/run';
import { getSlotStatus } from '#protocols/registry/serverQueries';
import { NO_OP } from '#protocols/shared/kv/index';
import { CLERK_ADDRESS_BASE } from '#simulator/address';
import { scenario, start } from '../engine/scenario/cluster.testkit.ts';
import {
  arbitraryClerkPlan,
  createUniqueCall,
  expectLinearizable,
  expectLogAppliedEverywhere,
  getChosenValues,
  getOutstandingCalls,
} from './randomClerks.testkit.ts';
import {
  CheckedWalk,
  COMMON_USER_VERBS,
  type Effort,
  getUserAction,
  repeatVerb,
} from './randomRun.testkit.ts';

// Random clusters, clerks and user actions. After healing, every call must return and all replicas
// must be equal.

const QUIET = [200_000, 30_000] as const;

const plan = arbitraryClerkPlan([...repeatVerb(8, 'call' as const), ...COMMON_USER_VERBS], 25);

/**
 * Sends a Get to each server and runs until idle. Every server thereby hears of a new instance, and
 * so of all earlier ones.
 */
function traffic(walk: CheckedWalk): void {
  for (const { address } of walk.snapshot.world.nodes) {
    const call = { op: 'get', key: 'a', value: '', servers: [address] } as const;
    walk.act({ type: 'call', node: CLERK_ADDRESS_BASE + 1, request: { type: 'call', call } });
  }
  walk.untilQuiet(...QUIET);
}

const LATEST = { edition: 3, announce: 'until-answered', tellDone: 'all' } as const;

export function testKeyValue(effort: Effort): void {
  test.each([
    ['as first released', {}],
    ['of edition 2', { edition: 2 }],
    ['of edition 3, with all that goes beyond the lab', LATEST],
  ] as const)(
    'random runs %s: linearizable, safe at every step, pure, and live once healed',
    async (_name, settings) => {
      let [steps, calls, twice, filled, forgot] = [0, 0, 0, 0, 0];
      await fc.assert(
        fc.property(plan, ({ turns, ...cluster }) => {
          const walk = new CheckedWalk(createRun(scenario([], { ...cluster, ...settings })));
          for (const turn of turns) {
            walk.rest(turn.rest);
            const { verb, pick, other } = turn;
            const action =
              verb === 'call'
                ? createUniqueCall(walk.snapshot, pick, other)
                : getUserAction(walk.snapshot.world, { ...turn, verb });
            if (action) walk.act(action);
          }
          expectLinearizable(walk.snapshot);
          walk.heal();
          walk.untilQuiet(...QUIET);
          expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
          traffic(walk);
          expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
          expectLinearizable(walk.snapshot);
          const log = getChosenValues(walk.snapshot);
          expectLogAppliedEverywhere(walk.snapshot, log);
          // Counters that show the runs were not trivial.
          steps += walk.steps;
          calls += walk.snapshot.facts.calls.length;
          const operations = log.filter((entry) => entry !== NO_OP);
          if (new Set(operations).size < operations.length) twice++;
          if (operations.length < log.length) filled++;
          const isForgotten = walk.snapshot.world.nodes.some(
            ({ state }) => state && getSlotStatus(state, 0).fate === 'forgotten',
          );
          if (isForgotten) forgot++;
        }),
        effort.runs(200),
      );
      effort.expectAtLeast(steps, 20_000);
      effort.expectAtLeast(calls, 1_000);
      effort.expectAtLeast(twice, 10);
      effort.expectAtLeast(filled, 5);
      effort.expectAtLeast(forgot, 50);
    },
  );

  test('edition 2: a Start far ahead blocks no server', async () => {
    await fc.assert(
      fc.property(plan, fc.nat({ max: 9 }), ({ turns, ...cluster }, when) => {
        const walk = new CheckedWalk(createRun(scenario([], { ...cluster, edition: 2 })));
        turns.forEach(({ verb, rest, pick, other }, i) => {
          walk.rest(rest);
          const node = 1 + (pick % cluster.peers);
          const isUp = walk.snapshot.world.nodes[node - 1]?.status === 'up';
          if (i === when && isUp) walk.act(start(node, 1_000_000 + other, 'far'));
          else if (verb === 'call') walk.act(createUniqueCall(walk.snapshot, pick, other));
          else walk.act(getUserAction(walk.snapshot.world, { rest, verb, pick, other }));
        });
        walk.heal();
        walk.untilQuiet(...QUIET);
        traffic(walk);
        expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
        expectLinearizable(walk.snapshot);
      }),
      effort.runs(100),
    );
  });

  describe('without faults', () => {
    const calm = fc.record({
      peers: fc.integer({ min: 1, max: 9 }),
      clerks: fc.integer({ min: 1, max: 9 }),
      seed: fc.nat(),
      delay: fc.constantFrom([5, 15], [1, 3], [10, 10]),
      calls: fc.array(fc.tuple(fc.nat({ max: 999 }), fc.nat({ max: 999 })), {
        minLength: 10,
        maxLength: 25,
      }),
    });

    test('no no-op is ever chosen, however many clerks compete, and every call returns', async () => {
      await fc.assert(
        fc.property(calm, ({ calls, delay, ...cluster }) => {
          const walk = new CheckedWalk(createRun(scenario([], { ...cluster, network: { delay } })));
          for (const [pick, other] of calls) walk.act(createUniqueCall(walk.snapshot, pick, other));
          walk.untilQuiet(...QUIET);
          expect(getOutstandingCalls(walk.snapshot)).toEqual([]);
          const log = getChosenValues(walk.snapshot);
          expect(log).not.toContain(NO_OP);
          expectLogAppliedEverywhere(walk.snapshot, log);
        }),
        effort.runs(100),
      );
    });
  });
}
