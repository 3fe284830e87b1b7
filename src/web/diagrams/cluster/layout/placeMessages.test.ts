import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { containsPoint } from './geometry.ts';
import { placeMessages } from './placeMessages.ts';

/** Level arrows without pills, which lie nearer to each other than a handle is high. */
const createArrows = (count, length) =>
  range(count).map((index) => ({
    message: { id: index, lines: [] },
    path: [0, length].map((x) => ({ x, y: 0.3 * index })),
  }));

test.each(cross([2, 3], [2.2, 4, 9]))(
  'each of %i messages on a link of %d em can be clicked at its dot',
  (count, length) => {
    const placed = placeMessages({ nodes: [], labels: [], arrows: createArrows(count, length) });
    for (const [one, other] of cross(placed, placed))
      expect(containsPoint(other.label, one.label)).toBe(one === other);
  },
);

test.each([4, 9, 20])('a handle leaves a pill that hides most of its link of %d em', (length) => {
  const pill = { x: length / 2, y: 0, width: 0.7 * length, height: 2 };
  const [{ label }] = placeMessages({ nodes: [], labels: [pill], arrows: createArrows(1, length) });
  expect(containsPoint(pill, label)).toBe(false);
});

test.each([0.3, 0.5, 0.7])('the dot beside a pill leaves a text at %d of its arrow', (rest) => {
  const [arrow] = createArrows(1, 10);
  const text = { x: 10 * rest, y: 0, width: 3, height: 1.4 };
  const label = { x: 10 * rest, y: 2, width: 5, height: 1.6 };
  const pill = { path: arrow.path, label, rest, visibleLines: 1 };
  const [placed] = placeMessages({
    nodes: [],
    labels: [text, label],
    arrows: [{ ...arrow, pill }],
  });
  expect(containsPoint(text, { x: 10 * placed.rest, y: 0 })).toBe(false);
  expect(placed.label).toBe(label);
});
