import { describe, expect } from 'vitest';
import { executedIn } from '../cluster/reading';
import type { Moment } from './run';
import { testSeeds } from './seeds.testkit';
import { shippedIn } from './shipped.testkit';
import { runToVerdict } from './verdict';

// DSLabs' run tests ask for answers, and for logs that agree: a cluster of PMMC must pass them just so. Left out is the one
// about memory (d11), for replicas of PMMC keep every decision, and those of half a minute.

const { load } = shippedIn('dslabs');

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
  const { cluster, ...story } = load(name);
  // The long runs are soak tests even with one seed.
  const fast = seeds <= 2 ? 0 : undefined;
  testSeeds(
    'passes',
    seeds,
    (i) => {
      let end: Moment | null = null;
      const seeded = { ...cluster, protocol: 'pmmc', seed: cluster.seed + i } as const;
      const verdict = runToVerdict({ ...story, cluster: seeded }, (moment) => {
        end = moment;
      });
      expect(verdict).toMatchObject({ verdict: 'pass' });
      const { world, violations } = end as unknown as Moment;
      expect(violations).toEqual([]);
      const performed = world.nodes.map(({ state }) => (state ? (executedIn(state) ?? 0) : 0));
      if (name !== 'd05-minority.json') expect(Math.max(...performed)).toBeGreaterThan(0);
    },
    fast,
  );
});
