import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getBundledScenarios } from '../bundledScenarios.testkit';
import { findScenarioError } from '../run';
import { findExerciseFlaw } from './findExerciseFlaw';

const { load } = getBundledScenarios('.');
const exercises = readdirSync('public/scenarios', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.json') && file !== 'index.json')
  .map((file) => [file, load(file)] as const)
  .filter(([file, { challenge }]) => challenge || file.includes('-exercise'));

test.each(exercises)('%s is a sound and complete exercise', (_, scenario) => {
  expect(findScenarioError(scenario)).toBeNull();
  expect(findExerciseFlaw(scenario)).toBeNull();
  const { hints, after, explore, solution, par } = scenario.challenge;
  expect(hints).toHaveLength(3);
  expect(after).toMatch(/\w/);
  expect(explore || (solution.length > 0 && par > 0)).toBe(true);
  const shown = scenario.script.filter(({ verb }) => verb !== 'note' && verb !== 'expect');
  expect(shown.at(-1).verb, 'the script ends with the task').toBe('say');
});
