import { expect, test, vi } from 'vitest';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createRun } from '../scenario/run.ts';
import { createNewRun, createSandboxScenario } from '../session/sandbox/newRun.ts';
import { createBranch } from './branch.ts';
import { createLookahead } from './lookahead.ts';

test('a step is simulated once, and another event after the same snapshot is not mistaken for it', () => {
  const run = createRun(loadBundled('opening'));
  const step = vi.spyOn(run, 'step');
  const { stepAhead } = createLookahead(run);
  const event = run.next(run.initial);
  const first = stepAhead(run.initial, event);
  expect(stepAhead(run.initial, { ...event })).toBe(first);
  expect(step).toHaveBeenCalledTimes(1);
  const crash = stepAhead(run.initial, { type: 'crash', node: 1, at: 0 });
  expect(crash.state.world.nodes[0].status).toBe('crashed');
});

test('a run that plays on simulates each event once, however often it looks ahead', () => {
  // A leader's heartbeats never end.
  const run = createRun(createNewRun(createSandboxScenario(), { protocol: 'multi' }));
  const step = vi.spyOn(run, 'step');
  const branch = createBranch(run);
  const distance = 400;
  for (let round = 0; round < 20; round++) {
    for (let i = 0; i < 50; i++) branch.forward();
    for (const { eventIndex } of branch.stepsAfter(branch.eventIndex))
      if (eventIndex === branch.eventIndex + distance) break;
  }
  expect(branch.eventIndex).toBe(1000);
  expect(step).toHaveBeenCalledTimes(branch.eventIndex + distance);
});
