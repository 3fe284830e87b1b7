import { describe, expect, test } from 'vitest';
import { createTestLayout } from './clusterLayout.testkit';
import { approximateCurveLength, curveBetween, getPointOnCurve } from './curve';
import { subtractVectors, vectorLength } from './vectors';

describe('a message’s curve', () => {
  const layout = createTestLayout();
  const servers = [1, 2, 3, 4, 5];
  const pairs = servers.flatMap((from) =>
    servers.filter((to) => to !== from).map((to) => [from, to] as const),
  );

  test('begins and ends beside the cards', () => {
    for (const [from, to] of pairs) {
      const curve = curveBetween(layout, from, to);
      expect(getPointOnCurve(curve, 0)).toEqual(curve.start);
      expect(getPointOnCurve(curve, 1)).toEqual(curve.end);
      for (const middle of layout.centers) {
        for (const { x, y } of [curve.start, curve.end]) {
          const inside =
            Math.abs(x - middle.x) < layout.card.width / 2 &&
            Math.abs(y - middle.y) < layout.card.height / 2;
          expect(inside).toBe(false);
        }
      }
    }
  });

  test('differs in each direction', () => {
    for (const [from, to] of pairs) {
      const there = getPointOnCurve(curveBetween(layout, from, to), 0.5);
      const back = getPointOnCurve(curveBetween(layout, to, from), 0.5);
      expect(vectorLength(subtractVectors(there, back))).toBeGreaterThan(5);
    }
  });

  test('loops back for a message to oneself', () => {
    const { start, control, end } = curveBetween(layout, 2, 2);
    expect(vectorLength(subtractVectors(start, end))).toBeGreaterThan(5);
    expect(vectorLength(subtractVectors(start, control))).toBeGreaterThan(20);
  });

  test('to oneself avoids the other ports and stays on the canvas', () => {
    for (const count of [1, 2, 3, 5, 7]) {
      const ring = createTestLayout({ count });
      for (let server = 1; server <= count; server++) {
        const loop = curveBetween(ring, server, server);
        for (const { x, y } of [0, 0.25, 0.5, 0.75, 1].map((t) => getPointOnCurve(loop, t))) {
          expect(x > 0 && x < ring.canvas.width && y > 0 && y < ring.canvas.height).toBe(true);
        }
        for (let other = 1; other <= count; other++) {
          if (other === server) continue;
          const door = curveBetween(ring, server, other).start;
          for (const end of [loop.start, loop.end])
            expect(vectorLength(subtractVectors(end, door))).toBeGreaterThan(5);
        }
      }
    }
  });

  test('has the length that is drawn', () => {
    const { start, end } = curveBetween(layout, 1, 3);
    const length = approximateCurveLength(curveBetween(layout, 1, 3));
    expect(length).toBeGreaterThan(vectorLength(subtractVectors(end, start)));
    expect(length).toBeLessThan(1.2 * vectorLength(subtractVectors(end, start)));
  });

  test('connects clerks too', () => {
    const withClerks = createTestLayout({ clerks: 2 });
    const { start, end } = curveBetween(withClerks, 102, 1);
    expect(start.y).toBeGreaterThan(end.y);
    expect(start.x).not.toBe(curveBetween(withClerks, 101, 1).start.x);
  });
});
