import { expect, test } from 'vitest';
import { boxesOverlap } from '#lib/geometry';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getBoxDistance } from './geometry/geometry.ts';
import { placeQueues } from './placeQueues.ts';
import { placeTokens } from './placeTokens.ts';

function place(run, requests: string[], length = requests.length) {
  const layout = run.layout();
  const tokens = placeTokens(layout, null);
  const lane = run.state().snapshot.world.clerks[0].address;
  const [{ parts }] = placeQueues(layout, tokens, [{ lane, requests, length }]);
  return { layout, tokens, parts, texts: parts.map(({ text }) => text) };
}

test.each(['basic', 'multi', 'pmmc'])(
  'in %s, a queue is drawn throughout a round, and covers no label or arrow',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    for (let event = 0; event < 20; event++) {
      const { layout, tokens, parts, texts } = place(run, ['a=y', 'get a']);
      expect(texts).toEqual(['queued', 'a=y', 'get a']);
      for (const { box } of parts) {
        expect(tokens.labels.filter((label) => boxesOverlap(label.box, box))).toEqual([]);
        expect(layout.arrows.filter((arrow) => getBoxDistance(arrow, box) === 0)).toEqual([]);
      }
      run.step();
    }
  },
);

test('requests that do not fit are counted', () => {
  const run = openRun({});
  run.call();
  run.rest();
  const many = Array.from({ length: 40 }, () => 'a=y');
  const { texts, parts, layout } = place(run, many, 100);
  const chipCount = parts.filter(({ kind }) => kind === 'request').length;
  expect(chipCount).toBeGreaterThan(3);
  expect(texts.at(-1)).toBe(`+${100 - chipCount}`);
  expect(parts.at(-1).box.x + parts.at(-1).box.width).toBeLessThan(layout.width);
  expect(place(run, ['a=a value that is too long for a chip', 'a=y']).texts).toEqual(['2 queued']);
});
