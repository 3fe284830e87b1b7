import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { runToVerdict } from '#engine/scenario/verdict';

/** Access to the bundled scenarios of one folder, by file name. */
export interface BundledScenarios {
  readonly files: readonly string[];
  load(name: string): Scenario;
  /**
   * Runs a file, optionally with another seed, and expects it to pass.
   * @returns the final snapshot
   */
  play(name: string, seed?: number, watch?: (snapshot: Snapshot) => void): Snapshot;
}

export function getBundledScenarios(folder: string): BundledScenarios {
  const path = fileURLToPath(new URL(`../../../../public/scenarios/${folder}/`, import.meta.url));

  function load(name: string): Scenario {
    const decoded = decodeScenario(readFileSync(path + name, 'utf8'));
    if (!decoded.ok) throw new Error(`${name} ${decoded.pointer}: ${decoded.reason}`);
    return decoded.scenario;
  }

  return {
    files: readdirSync(path).filter((name) => name.endsWith('.json')),
    load,
    play(name, seed = load(name).cluster.seed, watch) {
      const scenario = load(name);
      let end: Snapshot | null = null;
      const seeded = { ...scenario, cluster: { ...scenario.cluster, seed } };
      const verdict = runToVerdict(seeded, (snapshot) => {
        end = snapshot;
        watch?.(snapshot);
      });
      if (verdict.verdict === 'fail')
        throw new Error(`${name}, seed ${seed}, step ${verdict.step}: ${verdict.message}`);
      return end as unknown as Snapshot;
    },
  };
}
