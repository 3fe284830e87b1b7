import { expect, test } from 'vitest';
import { openRunToCompare } from '#testing/engine/session/comparison.testkit';
import { buildComparedModels } from './comparedModels.ts';

function compareAfter(protocol, faults) {
  const run = openRunToCompare({ protocol });
  run.send('put', 'first');
  run.finish();
  for (const fault of faults) run.act(fault);
  for (const value of 'uvwxyz') {
    run.send('put', value);
    run.finish();
  }
  const comparison = run.compare('lastFault');
  const [upper, lower] = [0, 1].map(
    (side) => buildComparedModels(comparison, side, 'messages', true).timeline,
  );
  return { comparison, upper, lower };
}

const crash = (node) => ({ type: 'crash', node });
const SLOW = { tags: ['slow'] };

test.for([
  ['basic', 1],
  ['multi', 2],
])(
  'both timelines open the first slot that differs, although many follow (%s)',
  SLOW,
  ([protocol, slot]) => {
    const { comparison, upper, lower } = compareAfter(protocol, [crash(3), crash(1)]);
    expect([comparison.slots[0], upper.openSlot, lower.openSlot]).toEqual([slot, slot, slot]);
  },
);

test('if no slot differs, both timelines open the first round after the fault', SLOW, () => {
  const { comparison, upper, lower } = compareAfter('basic', [crash(3)]);
  expect([comparison.slots, upper.openSlot, lower.openSlot]).toEqual([[], 1, 1]);
  expect(upper.story.notes.map(({ lane, kinds }) => [lane, ...kinds])).toEqual([[3, 'crash']]);
});
