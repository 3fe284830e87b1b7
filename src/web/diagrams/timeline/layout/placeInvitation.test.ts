import { expect, test } from 'vitest';
import { boxesOverlap } from '#lib/geometry';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getBoxDistance } from './geometry/geometry.ts';
import { placeInvitation } from './placeInvitation.ts';
import { placeTokens } from './placeTokens.ts';

const SIZE = { width: 8, height: 1.5 };

function drawRequest(protocol: string) {
  const run = openRun({ protocol });
  run.call();
  run.rest();
  const layout = run.layout();
  return { layout, tokens: placeTokens(layout, null) };
}

test.each(['basic', 'multi', 'pmmc'])(
  'in %s, the invitation stands nearest to its own message and covers nothing',
  (protocol) => {
    const { layout, tokens } = drawRequest(protocol);
    let placedCount = 0;
    for (const own of layout.arrows) {
      const placed = placeInvitation(layout, tokens, SIZE, ({ id }) => id === own.arrow.id);
      if (!placed) continue;
      placedCount++;
      const { box } = placed;
      const distances = layout.arrows.map((one) => getBoxDistance(one, box));
      expect(getBoxDistance(own, box)).toBe(Math.min(...distances));
      expect(getBoxDistance(own, box)).toBeGreaterThan(0);
      expect(getBoxDistance(own, box)).toBeLessThan(2);
      expect(tokens.labels.filter((label) => boxesOverlap(label.box, box))).toEqual([]);
      expect(layout.lanes.ys.filter((y) => y > box.y && y < box.y + box.height)).toEqual([]);
    }
    expect(placedCount).toBeGreaterThan(0);
  },
);

test('without room, there is no invitation', () => {
  const { layout, tokens } = drawRequest('basic');
  expect(placeInvitation(layout, tokens, { ...SIZE, width: layout.width }, () => true)).toBeNull();
});
