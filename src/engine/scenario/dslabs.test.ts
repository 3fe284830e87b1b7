import { describe, expect, test } from 'vitest';
import { lastKey } from '#lib/intMap';
import { getLastExecutedSlot } from '#protocols/registry/serverQueries';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import type { Snapshot } from './run.ts';

// DSLabs' run tests, except the one about Java threads. Every property is checked at every event,
// including LOGS_CONSISTENT and its markers. Each file ends with its own assertions on those and on
// the client history.

const { files, load, play } = getBundledScenarios('dslabs');

/** Long runs have fewer seeds here. All files pass with twenty: `npm run --silent scenario -- FILE --seeds 20`. */
const SEEDS: Readonly<Record<string, number>> = {
  'd08-synchronous.json': 5,
  'd09-concurrent-appends.json': 10,
  'd10-message-count.json': 4,
  'd11-garbage.json': 5,
  'd14-synchronous-unreliable.json': 4,
  'd15-concurrent-appends-unreliable.json': 6,
  'd16-partition-and-heal.json': 2,
  'd17-repartitioning.json': 1,
  'd18-repartitioning-unreliable.json': 1,
  'd19-full-throughput.json': 1,
};
const MAX_SEEDS = 20;

test('all are present', () => {
  const numbers = files.map((name) => name.slice(0, 3));
  const expected = [2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 27];
  expect([...new Set(numbers)]).toEqual(expected.map((n) => `d${String(n).padStart(2, '0')}`));
});

/** A run that agreed on nothing would prove nothing. */
function agreedOn({ facts, world }: Snapshot): number {
  const known = world.nodes.map(({ state }) => (state ? (getLastExecutedSlot(state) ?? 0) : 0));
  return Math.max(lastKey(facts.instances), ...known);
}

describe.each(files)('%s', (name) => {
  const { cluster, script } = load(name);
  const seeds = SEEDS[name] ?? MAX_SEEDS;

  const fast = name === 'd02-single-client.json' ? 1 : 0;

  testSeeds(
    'passes',
    seeds,
    (i) => {
      const end = play(name, cluster.seed + i);
      expect(end.violations).toEqual([]);
      if (name !== 'd05-minority.json') expect(agreedOn(end)).toBeGreaterThan(0);
    },
    fast,
  );

  test('ends with its own assertions', () => {
    expect(script.at(-1)).toMatchObject({
      verb: 'expect',
      arg: { safe: true, linearizable: true },
    });
  });
});
