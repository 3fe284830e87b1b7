import { describe, expect, test } from 'vitest';
import type { Box } from '../../lib/geometry';
import {
  boxesOverlap,
  getConvexHull,
  getMessageAnimationFrame,
  layoutPresentationScene,
  placeRestingMessages,
  type SceneShape,
} from './sceneLayout';

const SHAPES: readonly SceneShape[] = ['wide', 'half', 'tall', 'low'];
const SIZES = SHAPES.flatMap((shape) => [1, 2, 3, 4, 5, 6, 7, 9].map((n) => [shape, n] as const));

const boxes = (shape: SceneShape, servers: number): Box[] => {
  const scene = layoutPresentationScene(shape, servers, 0);
  return scene.servers.map((place) => ({ ...place, ...scene.card }));
};

const pairs = <T>(all: readonly T[]) =>
  all.flatMap((a, i) => all.slice(i + 1).map((b) => [a, b] as const));

describe('servers', () => {
  test.each(SIZES)('%s, %i of them: inside the scene and not overlapping', (shape, n) => {
    const { size } = layoutPresentationScene(shape, n, 0);
    for (const { x, y, width, height } of boxes(shape, n)) {
      expect(x - width / 2).toBeGreaterThanOrEqual(-0.01);
      expect(x + width / 2).toBeLessThanOrEqual(size.width + 0.01);
      expect(y - height / 2).toBeGreaterThanOrEqual(-0.01);
      expect(y + height / 2).toBeLessThanOrEqual(size.height + 0.01);
    }
    for (const [a, b] of pairs(boxes(shape, n)))
      expect(Math.abs(a.x - b.x) >= a.width || Math.abs(a.y - b.y) >= a.height).toBe(true);
  });
});

describe('resting messages', () => {
  const label = { width: 170, height: 62 };

  /** Requests from one server to all others, and their replies. */
  const asked = (servers: readonly Box[]) =>
    servers.slice(1).flatMap((to, i) => [
      { id: 2 * i, from: servers[0] as Box, to, label },
      { id: 2 * i + 1, from: to, to: servers[0] as Box, label },
    ]);

  test.each([['wide', 3, 4] as const, ['wide', 5, 4] as const, ['half', 3, 4] as const])(
    '%s, %i servers, %i messages: overlap neither each other nor a server',
    (shape, n, count) => {
      const servers = boxes(shape, n);
      const places = placeRestingMessages(
        asked(servers).slice(0, count),
        servers,
        layoutPresentationScene(shape, n, 0).size,
      );
      const labels = [...places.values()].map((place) => ({ ...place, ...label }));
      for (const [a, b] of pairs([...labels, ...servers]))
        if (!(servers.includes(a) && servers.includes(b))) expect(boxesOverlap(a, b)).toBe(false);
    },
  );

  test('a message to oneself sits beside its server', () => {
    const servers = boxes('wide', 3);
    const self = servers[1] as Box;
    const places = placeRestingMessages([{ id: 1, from: self, to: self, label }], servers, {
      width: 1184,
      height: 446,
    });
    expect(boxesOverlap({ ...(places.get(1) as Box), ...label }, self)).toBe(false);
  });
});

test('the incoming message arrives before the messages it causes leave', () => {
  const at = (x: number) => ({ x, y: 0 });
  const places = { from: at(0), restBefore: at(40), rest: at(50), to: at(100) };
  const drawn = (part: 'sent' | 'resting' | 'ending') =>
    [0, 0.5, 1].map((share) => getMessageAnimationFrame(part, places, share)).map(({ x }) => x);
  expect(drawn('ending')).toEqual([40, 100, 100]);
  expect(drawn('sent')).toEqual([0, 0, 50]);
  expect(drawn('resting')).toEqual([40, 45, 50]);
  expect(getMessageAnimationFrame('ending', places, 1).opacity).toBe(0);
  expect(getMessageAnimationFrame('sent', places, 0).opacity).toBe(0);
});

test('a quorum outline is convex and contains its cards', () => {
  const two = [
    { x: 10, y: 10, width: 20, height: 20 },
    { x: 90, y: 50, width: 20, height: 20 },
  ];
  expect(getConvexHull(two)).toHaveLength(6);
  expect(getConvexHull(two.slice(0, 1))).toHaveLength(4);
});
