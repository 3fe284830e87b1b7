import { readdirSync, readFileSync } from 'node:fs';
import type { Scenario } from '#engine/scenario/format/index';
import { isPuzzle } from '#engine/scenario/runKinds';
import { getBundledScenarios } from './bundledScenarios.testkit.ts';

const readJson = (file: string) => JSON.parse(readFileSync(`public/scenarios/${file}`, 'utf8'));

/**
 * Returns the bundled exercises: the scenario files that have a `challenge` but are not puzzles,
 * and all files with "-exercise" in their name.
 */
export function getBundledExercises(): (readonly [file: string, scenario: Scenario])[] {
  const { load } = getBundledScenarios('.');
  return readdirSync('public/scenarios', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.json') && file !== 'index.json')
    .filter((file) => file.includes('-exercise') || readJson(file).challenge)
    .map((file) => [file, load(file)] as const)
    .filter(([file, scenario]) => file.includes('-exercise') || !isPuzzle(scenario));
}
