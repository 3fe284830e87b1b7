import { expect, test } from 'vitest';
import { layoutSharedRows, SANDBOX_ROOM } from './rowScale.ts';

const SLIDE = { width: 1140, height: 400 };
const LOG = { minWidth: 22, width: 26, headHeight: 3, footerHeight: 1.5 };

test.each([
  [[1, 2, 3], 3],
  [[101, 102, 1, 2, 3], 3],
  [[101, 1, 2, 3, 4, 5], 5],
])('the lanes %j leave room for the log’s head and footer', (lanes, servers) => {
  const { scale, fontSize } = layoutSharedRows(SLIDE, 18, lanes, servers, LOG);
  expect(fontSize).toBeGreaterThanOrEqual(18);
  expect(scale.yOf(1) - Math.min(scale.gap / 2, 2.25)).toBeGreaterThanOrEqual(LOG.headHeight);
  expect(scale.yOf(lanes[0])).toBeGreaterThan(1.5);
  expect(scale.yOf(servers) + scale.gap / 2).toBeCloseTo(
    SLIDE.height / fontSize - LOG.footerHeight,
    0,
  );
});

test('a second and a third client take only a line each', () => {
  const { scale } = layoutSharedRows(SLIDE, 14, [101, 102, 103, 1, 2, 3], 3, LOG, SANDBOX_ROOM);
  expect(scale.yOf(103) - scale.yOf(101)).toBeCloseTo(3.5);
  expect(scale.yOf(1) - scale.yOf(103)).toBeGreaterThan(4);
});

test('a wide log leaves the lanes 300 px', () => {
  const { logShare } = layoutSharedRows(SLIDE, 18, [1, 2, 3], 3, {
    ...LOG,
    minWidth: 70,
    width: 80,
  });
  expect((1 - logShare) * SLIDE.width).toBeGreaterThan(300);
});
