import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getImportedCellKey, getImportedLogCells } from '#coursework/lab-checker/verdict/logCells';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { followFirstKept } from './firstKept.ts';
import { indexSteps } from './stepFilters.ts';

const toStep = (act, peer, position) => ({
  act,
  peer,
  from: peer,
  position,
  ballot: null,
  value: 'x',
});

test('a trace that deletes nothing has no notch', () => {
  expect(followFirstKept(indexSteps({ names: ['a'], steps: [toStep('decide', 1, 0)] }))).toBeNull();
});

test('the notch stands after the deleted slots, and before every slot that a peer holds', () => {
  const pick = createPicker('basic', 1);
  const acts = ['forget', 'forget', 'forget', 'decide', 'promise', 'accepted', 'prepare'];
  const steps = range(80).map(() => toStep(pick(acts), pick([1, 2]), pick([0, 1, 4, 7])));
  const index = indexSteps({ names: ['a', 'b'], steps });
  const findFirstKept = followFirstKept(index);
  const seen = new Set();
  for (const step of range(steps.length))
    for (const peer of [1, 2]) {
      const cells = getImportedLogCells(index.trace, step);
      const states = index.slots.map((slot) => cells.get(getImportedCellKey(peer, slot))?.state);
      const firstHeld = states.findIndex((state) => state && state !== 'forgotten');
      const column = findFirstKept(peer, step);
      const leading = firstHeld < 0 ? states : states.slice(0, firstHeld);
      expect(column).toBeGreaterThan(leading.lastIndexOf('forgotten'));
      expect(column).toBeLessThanOrEqual(leading.length);
      seen.add(column);
    }
  expect(seen.size).toBeGreaterThan(3);
});
