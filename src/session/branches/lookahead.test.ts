import { expect, test, vi } from 'vitest';
import { loadBundled } from '../../scenario/catalogue.testkit';
import { createRun } from '../../scenario/run';
import { createLookahead } from './lookahead';

test('a step is simulated once, and another event after the same snapshot is not mistaken for it', () => {
  const run = createRun(loadBundled('opening'));
  const step = vi.spyOn(run, 'step');
  const stepAhead = createLookahead(run);
  const event = run.next(run.initial);
  const first = stepAhead(run.initial, event);
  expect(stepAhead(run.initial, { ...event })).toBe(first);
  expect(step).toHaveBeenCalledTimes(1);
  const crash = stepAhead(run.initial, { type: 'crash', node: 1, at: 0 });
  expect(crash.state.world.nodes[0].status).toBe('crashed');
});
