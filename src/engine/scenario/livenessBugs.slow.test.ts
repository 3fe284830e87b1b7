import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ClusterWorld } from '#protocols/api/world';
import {
  atCurrentTime,
  done,
  scenario,
  start,
  type UntimedClusterEvent,
} from '#testing/engine/scenario/cluster.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { createUniqueCall } from '#testing/random/randomClerks.testkit';
import {
  arbitraryNetwork,
  arbitraryTurn,
  COMMON_USER_VERBS,
  fireTimerAction,
  getUserAction,
  pickItem,
  type RandomTurn,
  repeatVerb,
} from '#testing/random/randomRun.testkit';
import { getAvailableBugs } from './bugCatalogue.ts';
import { createRun, type Snapshot } from './run.ts';

// Bugs documented as only slowing or stalling a cluster must violate no property in random runs, with
// random network conditions, user actions, restarts and early elections.

const VERBS = [
  ...repeatVerb(5, 'act' as const),
  ...repeatVerb(4, 'hurry' as const),
  ...COMMON_USER_VERBS,
  ...repeatVerb(2, 'crash' as const),
  ...repeatVerb(3, 'restart' as const),
];
type Turn = RandomTurn<(typeof VERBS)[number]>;

const RUNS = 40;

const plan = fc.record({
  peers: fc.constantFrom(3, 3, 5),
  seed: fc.nat(),
  network: arbitraryNetwork([1, 200], 0.4),
  turns: fc.array(arbitraryTurn(VERBS, 12), { minLength: 20, maxLength: 60 }),
});

/** The user action for this turn, or null if it has no target. */
function getAction(snapshot: Snapshot, turn: Turn): UntimedClusterEvent | null {
  const { verb, pick, other } = turn;
  const { world } = snapshot;
  if (verb === 'hurry') return fireTimerAction(world, () => true, pick);
  if (verb !== 'act') return getUserAction(world, { ...turn, verb });
  return world.clerks.length > 0
    ? createUniqueCall(snapshot, pick, other)
    : callOfLibrary(world, turn);
}

function callOfLibrary({ nodes }: ClusterWorld, { pick, other }: Turn): UntimedClusterEvent | null {
  const up = nodes.filter(({ status }) => status === 'up');
  const node = pickItem(up, pick);
  if (!node) return null;
  return other % 5 === 0
    ? done(node.address, (other % 4) - 1)
    : start(node.address, other % 4, `${pick}`);
}

/** Returns the total number of steps. */
async function inRuns(cluster: object): Promise<number> {
  let steps = 0;
  await fc.assert(
    fc.property(plan, ({ turns, ...drawn }) => {
      const run = createRun(scenario([], { ...drawn, ...cluster }));
      let snapshot = run.initial;
      const step = (event: Parameters<typeof run.step>[1]) => {
        snapshot = run.step(snapshot, event).state;
        steps++;
      };
      for (const turn of turns) {
        for (let i = 0; i < turn.rest; i++) {
          const event = run.next(snapshot);
          if (event) step(event);
        }
        const action = getAction(snapshot, turn);
        if (action) step(atCurrentTime(snapshot.world, action));
      }
      expect(snapshot.violations.map(({ property }) => property)).toEqual([]);
    }),
    { numRuns: scaleCount(RUNS) },
  );
  return steps;
}

const EDITIONS = { basic: [1, 2], multi: [1, 2, 3], pmmc: [1, 3] } as const;

const HARMLESS = (['basic', 'multi', 'pmmc'] as const).flatMap((protocol) =>
  getAvailableBugs({ protocol, clerks: 1 }).flatMap(({ id, breaks }) =>
    breaks === null ? EDITIONS[protocol].map((edition) => [protocol, id, edition] as const) : [],
  ),
);

describe('breaks nothing:', () => {
  test.each(HARMLESS)('%s %s, edition %i', async (protocol, id, edition) => {
    const isOfService = !getAvailableBugs({ protocol, clerks: 0 }).some((rule) => rule.id === id);
    const clerks = protocol !== 'basic' || isOfService ? 2 : 0;
    expect(await inRuns({ protocol, clerks, edition, broken: [id] })).toBeGreaterThan(
      scaleMinimum(RUNS * 30),
    );
  });
});
