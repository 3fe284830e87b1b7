import { expect, test } from 'vitest';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getLogCell } from '../../snapshot/logCells.ts';

test('a leader that was cut off steps down and catches up when it hears of the new one', () => {
  const { session, state } = createTestSession(loadBundled('multi/kill-the-leader'));
  function stepUntil(isReached) {
    for (let i = 0; i < 400 && !isReached(); i++) session.playback.step();
    expect(isReached()).toBe(true);
  }
  const isSettled = (server, slot) =>
    ['decided', 'forgotten'].includes(getLogCell(state().snapshot, server, slot).state);
  const says = (sentence) => sentence.test(state().narration.headline);

  stepUntil(() => isSettled(3, 1));
  session.actions.perform({ type: 'partition', groups: [[1], [2, 3]] }, '');
  stepUntil(() => says(/^S[23] leads with/));
  stepUntil(() => state().snapshot.facts.calls.some(({ result }) => result === '12'));
  expect(isSettled(1, 3)).toBe(false);

  session.actions.perform({ type: 'heal' }, '');
  stepUntil(() => says(/S1 is preempted and abandons 1\.S1/));
  stepUntil(() => isSettled(1, 2) && isSettled(1, 3));
});
