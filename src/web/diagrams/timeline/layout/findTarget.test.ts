import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { findTarget } from './findTarget.ts';

test.each(['basic', 'multi', 'pmmc'])(
  'a point on an arrow of %s hits it, however many others are within reach',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.rest();
    const layout = { ...run.layout(), labels: [] };
    const arrows = layout.arrows.filter(({ y1, y2 }) => y1 !== y2);
    const hits = arrows.map(({ x1, y1, x2, y2 }) =>
      findTarget(
        layout,
        { x: x1 + 0.43 * (x2 - x1), y: y1 + 0.43 * (y2 - y1), reach: 3 },
        () => true,
      ),
    );
    expect(hits.length).toBeGreaterThan(5);
    expect(hits).toEqual(arrows.map(({ arrow }) => ({ kind: 'arrow', id: arrow.id })));
  },
);

test.each(['basic', 'multi', 'pmmc'])(
  'a click 12 px beside a tip in %s crashes no server',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.rest();
    const layout = { ...run.layout(), labels: [] };
    const kinds = layout.arrows.flatMap(({ x2, y2 }) =>
      [-12, 12].map(
        (px) => findTarget(layout, { x: x2 + px / 14, y: y2, reach: 0.45 }, () => true)?.kind,
      ),
    );
    expect(new Set(kinds)).toEqual(new Set(['arrow']));
  },
);
