import { range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getText } from '../../types/marks.ts';

/** Returns each picture's arrows while two of five PMMC servers catch up on `count` slots. */
function watchCatchUp(count) {
  const run = openRun({ protocol: 'pmmc', peers: 5 });
  for (const node of [1, 2]) run.act({ type: 'crash', node });
  for (const index of range(count)) {
    run.call(0, 'put', `${index}`);
    while (run.state().snapshot.facts.calls.at(-1).returnedAt === null) run.step(5);
  }
  for (const node of [1, 2]) run.act({ type: 'restart', node });
  return range(16).map(() => {
    run.step(count);
    const model = run.model();
    return [model, ...model.story.closed].flatMap(({ arrows }) => arrows);
  });
}

test('a returning leader’s rounds in decided slots are one thick arrow, however many they are', () => {
  const [short, long] = [20, 60].map(watchCatchUp);
  const countArrows = (pictures) => sum(pictures, ({ length }) => length);
  expect(countArrows(long)).toBeLessThan(1.25 * countArrows(short));
  const labels = long.at(-1).flatMap(({ isBundle, lines }) => (isBundle ? getText(lines) : []));
  expect(labels.filter((label) => label.includes('60 values'))).toHaveLength(1);
});
