import { describe, expect, test } from 'vitest';
import {
  getArrowEndTime,
  getArrowSegments,
  getArrowShape,
  getLoopDepth,
  type MessageFlight,
  pointsToSvgPath,
} from './arrowGeometry';
import { laneY, layoutLanes } from './lanes';
import { createMessageFlight, createTracedMessage } from './messageFlight.testkit';

const lanes = layoutLanes([1, 2, 3], 300, true, 1);
const scale = { origin: 0, perPx: 1000 };
const [y1, y3] = [laneY(lanes, 1), laneY(lanes, 3)];
const half = (y1 + y3) / 2;

describe('an arrow', () => {
  test('goes from send to receipt', () => {
    const arrow = getArrowShape(
      createMessageFlight({ fate: 'received', endedAt: 180_000 }),
      500_000,
      scale,
      lanes,
    );
    expect(arrow.points).toEqual([
      { x: 100, y: y1 },
      { x: 180, y: y3 },
    ]);
    expect(arrow).toMatchObject({ headKind: 'mark', complete: true });
  });

  test('grows with the clock while in flight', () => {
    const arrow = getArrowShape(createMessageFlight({}), 150_000, scale, lanes);
    expect(arrow.head).toEqual({ x: 150, y: half });
    expect(arrow.complete).toBe(false);
    expect(getArrowShape(createMessageFlight({}), 90_000, scale, lanes).head).toEqual({
      x: 100,
      y: y1,
    });
  });

  test('stays level while the message is held', () => {
    const arrow = getArrowShape(createMessageFlight({ heldAt: 150_000 }), 400_000, scale, lanes);
    expect(arrow.points).toEqual([
      { x: 100, y: y1 },
      { x: 150, y: half },
      { x: 400, y: half },
    ]);
  });

  test('waits short of the lane of a server that is not receiving', () => {
    const arrow = getArrowShape(createMessageFlight({}), 400_000, scale, lanes);
    expect(arrow.head).toEqual({ x: 400, y: y3 - 9 });
    expect(arrow.points).toHaveLength(3);
  });

  test('of a dropped message ends where it was dropped', () => {
    const arrow = getArrowShape(
      createMessageFlight({ fate: 'dropped', endedAt: 150_000 }),
      500_000,
      scale,
      lanes,
    );
    expect(arrow.head).toEqual({ x: 150, y: half });
    expect(arrow.headKind).toBe('cross');
  });

  test('of a lost message is a stub: halfway, at the wall, or just before a deaf server', () => {
    const [lost, cut, deaf] = (['lost', 'cut', 'deaf'] as const).map((fate) =>
      getArrowShape(createMessageFlight({ fate, endedAt: 100_000 }), 500_000, scale, lanes),
    );
    expect(lost?.head.x).toBe(145);
    expect(lost?.headKind).toBe('cross');
    expect(Math.abs((cut?.head.y ?? 0) - y1)).toBeLessThan(30);
    expect(cut?.headKind).toBe('wall');
    expect(y3 - (deaf?.head.y ?? 0)).toBeCloseTo(9);
  });

  test('of a lost message is animated until it is lost', () => {
    const lost = createMessageFlight({ fate: 'lost', endedAt: 100_000 });
    expect(getArrowShape(lost, 120_000, scale, lanes)).toMatchObject({
      headKind: 'mark',
      complete: false,
    });
    expect(getArrowEndTime(lost, lanes)).toBe(145_000);
    expect(getArrowShape(lost, getArrowEndTime(lost, lanes), scale, lanes).complete).toBe(true);
  });

  test('to a crashed server ends in a cross on its lane', () => {
    const arrow = getArrowShape(
      createMessageFlight({ fate: 'crashed', endedAt: 200_000 }),
      500_000,
      scale,
      lanes,
    );
    expect(arrow).toMatchObject({ head: { x: 200, y: y3 }, headKind: 'cross' });
  });

  test('has no duration if the network has no delay', () => {
    const arrow = getArrowShape(createMessageFlight({ arrivesAt: 100_000 }), 100_000, scale, lanes);
    expect(arrow.head).toEqual({ x: 100, y: y3 });
  });
});

describe('a message to oneself', () => {
  const own = createTracedMessage({ from: 3, to: 3 });
  const sag = getLoopDepth(lanes);
  const at = (change: Partial<MessageFlight>, now: number) =>
    getArrowShape(createMessageFlight({ message: own, ...change }), now, scale, lanes);

  test('is a loop below its lane', () => {
    const { points, head, complete } = at({ fate: 'received', endedAt: 200_000 }, 500_000);
    expect(points[0]).toEqual({ x: 100, y: y3 });
    expect(head.x).toBe(200);
    expect(head.y).toBeCloseTo(y3);
    expect(complete).toBe(true);
    const depths = points.map(({ y }) => y - y3);
    expect(Math.max(...depths)).toBeCloseTo(sag);
    expect(Math.min(...depths)).toBeGreaterThanOrEqual(-1e-9);
    expect(points.map(({ x }) => x)).toEqual(points.map(({ x }) => x).toSorted((a, b) => a - b));
  });

  test('stays clear of the next lane and the axis, however close they are', () => {
    for (const [servers, height] of [
      [1, 200],
      [3, 300],
      [9, 240],
    ] as const) {
      const close = layoutLanes(
        Array.from({ length: servers }, (_, i) => i + 1),
        height,
        true,
        1,
      );
      if (servers > 1) expect(getLoopDepth(close)).toBeLessThan(close.gap / 2);
      expect(laneY(close, servers) + getLoopDepth(close)).toBeLessThan(close.bottom);
    }
  });

  test('grows with the clock, with its head at the current time', () => {
    const quarter = at({}, 125_000);
    expect(quarter.head).toEqual({ x: 125, y: y3 + sag * Math.sin(Math.PI / 4) });
    expect(quarter.complete).toBe(false);
    expect(at({}, 150_000).head).toEqual({ x: 150, y: y3 + sag });
  });

  test('stays level while held, and waits below the lane of a server that is not receiving', () => {
    const held = at({ heldAt: 150_000 }, 400_000);
    expect(held.points.at(-2)).toEqual({ x: 150, y: y3 + sag });
    expect(held.head).toEqual({ x: 400, y: y3 + sag });
    const { points, head } = at({}, 400_000);
    expect(head.x).toBe(400);
    expect(head.y).toBeGreaterThan(y3);
    expect(head.y).toBeLessThan(y3 + sag);
    // The loop rises no higher than its waiting position.
    const rising = points.slice(points.findIndex(({ x }) => x > 150)).map(({ y }) => y);
    expect(rising).toEqual(rising.toSorted((a, b) => b - a));
  });

  test('that is dropped or lost ends partway', () => {
    expect(at({ fate: 'dropped', endedAt: 150_000 }, 500_000)).toMatchObject({
      head: { x: 150, y: y3 + sag },
      headKind: 'cross',
    });
    const lost = at({ fate: 'lost', endedAt: 100_000 }, 500_000);
    expect(lost.head.x).toBeCloseTo(145);
    expect(lost.head.y).toBeGreaterThan(y3 + sag / 2);
    expect(lost.headKind).toBe('cross');
  });
});

test('an arrow is split into straight segments for hit testing', () => {
  const arrow = getArrowShape(createMessageFlight({ heldAt: 150_000 }), 400_000, scale, lanes);
  expect(getArrowSegments(7, arrow)).toEqual([
    { id: 7, from: { x: 100, y: y1 }, to: { x: 150, y: half } },
    { id: 7, from: { x: 150, y: half }, to: { x: 400, y: half } },
  ]);
});

test('a path is formatted with two decimals', () => {
  expect(
    pointsToSvgPath([
      { x: 1, y: 2 },
      { x: 3.1267, y: 0 },
    ]),
  ).toBe('M1 2L3.13 0');
});
