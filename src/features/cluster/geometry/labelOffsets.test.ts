import { expect, test } from 'vitest';
import { createTestLayout } from './clusterLayout.testkit';
import { createMessageRoutes } from './messageRoutes';

test('the two directions of a link have their labels on different sides if both fit', () => {
  const ways = createMessageRoutes(createTestLayout({ count: 2 }), 1);
  expect(ways.between(1, 2).labels[0]?.y).toBeGreaterThan(0);
  expect(ways.between(2, 1).labels[0]?.y).toBeLessThan(0);
});

test('a label stays on the canvas', () => {
  const layout = createTestLayout({ count: 4 });
  const { labels, curve } = createMessageRoutes(layout, 1).between(4, 1);
  expect(curve.start.x + (labels[0]?.x ?? 0)).toBeGreaterThan(0);
});

test('a route is computed only once', () => {
  const ways = createMessageRoutes(createTestLayout(), 1);
  expect(ways.between(1, 2)).toBe(ways.between(1, 2));
});

test('a label’s second position is opposite the first', () => {
  const [first, second, ...others] = createMessageRoutes(createTestLayout({ count: 3 }), 1).between(
    1,
    2,
  ).labels;
  expect([second?.x, second?.y]).toEqual([-(first?.x ?? 0), -(first?.y ?? 0)]);
  expect(others).toHaveLength(2);
});
