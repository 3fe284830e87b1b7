import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import {
  getFirstRetainedSlot,
  getLastKnownSlot,
  getSlotStatus,
} from '#protocols/registry/serverQueries';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { decodeScenario, type Scenario } from './format/index.ts';
import type { Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// Runs the MIT lab's Paxos library tests with twenty seeds each, checking agreement at every
// snapshot independently of src/engine/safety.

const SEEDS = 20;
const folder = fileURLToPath(new URL('../../../public/scenarios/mit-paxos/', import.meta.url));
const files = readdirSync(folder).filter((name) => name.endsWith('.json'));

function load(name: string): Scenario {
  const decoded = decodeScenario(readFileSync(folder + name, 'utf8'));
  if (!decoded.ok) throw new Error(`${name} ${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

/** Remembers every decision ever seen, and throws when two of them differ. */
function createWatch(highestSeq: number): { see(snapshot: Snapshot): void; decisions(): number } {
  const decided = new Map<number, string>();
  return {
    see({ world }) {
      for (const { state } of world.nodes) {
        if (!state) continue;
        for (
          let seq = getFirstRetainedSlot(state);
          seq <= Math.min(getLastKnownSlot(state), highestSeq);
          seq++
        ) {
          const status = getSlotStatus(state, seq);
          if (status.fate !== 'decided') continue;
          const known = decided.get(seq) ?? status.value;
          if (known !== status.value)
            throw new Error(`instance ${seq}: both ${known} and ${status.value}`);
          decided.set(seq, known);
        }
      }
    },
    decisions: () => decided.size,
  };
}

test('all twelve exist', () => {
  expect(files.map((name) => name.slice(0, 5))).toEqual(
    Array.from({ length: 12 }, (_, i) => `t-p${`${i + 1}`.padStart(2, '0')}`),
  );
});

describe.each(files)('%s', (name) => {
  const scenario = load(name);

  testSeeds(
    'passes, and nobody ever disagrees',
    SEEDS,
    (i) => {
      const seed = scenario.cluster.seed + i;
      const watch = createWatch(1000);
      const verdict = runToVerdict(
        { ...scenario, cluster: { ...scenario.cluster, seed } },
        watch.see,
      );
      expect({ seed, ...verdict }).toMatchObject({ verdict: 'pass' });
      expect(watch.decisions()).toBeGreaterThan(0);
    },
    name === files[0] ? 1 : 0,
  );
});
