import { describe, expect } from 'vitest';
import { getLastExecutedSlot } from '#protocols/registry/serverQueries';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import type { Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// DSLabs' run tests require only replies and consistent logs, so PMMC must pass them unchanged.
// Omits the memory test (d11), because PMMC replicas keep every decision, and the 30-second tests.

const { load } = getBundledScenarios('dslabs');

const SEEDS: Readonly<Record<string, number>> = {
  'd02-single-client.json': 20,
  'd03-no-partition.json': 20,
  'd04-majority.json': 20,
  'd05-minority.json': 20,
  'd06-healed.json': 20,
  'd07-switch.json': 20,
  'd08-synchronous.json': 1,
  'd09-concurrent-appends.json': 4,
  'd10-message-count.json': 1,
  'd12-single-client-unreliable.json': 20,
  'd13-sequential-unreliable.json': 20,
  'd14-synchronous-unreliable.json': 1,
  'd15-concurrent-appends-unreliable.json': 2,
  'd16-partition-and-heal.json': 1,
  'd27-singleton-six-steps.json': 20,
  'd27-singleton-unreliable.json': 20,
  'd27-singleton.json': 20,
};

describe.each(Object.entries(SEEDS))('%s under PMMC', (name, seeds) => {
  const { cluster, ...lesson } = load(name);
  const fast = name === 'd02-single-client.json' ? 1 : 0;
  testSeeds(
    'passes',
    seeds,
    (i) => {
      let end: Snapshot | null = null;
      const seeded = { ...cluster, protocol: 'pmmc', seed: cluster.seed + i } as const;
      const verdict = runToVerdict({ ...lesson, cluster: seeded }, (snapshot) => {
        end = snapshot;
      });
      expect(verdict).toMatchObject({ verdict: 'pass' });
      const { world, violations } = end as unknown as Snapshot;
      expect(violations).toEqual([]);
      const performed = world.nodes.map(({ state }) =>
        state ? (getLastExecutedSlot(state) ?? 0) : 0,
      );
      if (name !== 'd05-minority.json') expect(Math.max(...performed)).toBeGreaterThan(0);
    },
    fast,
  );
});
