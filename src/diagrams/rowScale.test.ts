import { expect, test } from 'vitest';
import { layoutSharedRows } from './rowScale';

const SLIDE = { width: 1140, height: 400 };
const LOG = { minWidth: 22, width: 26, headHeight: 3, footerHeight: 1.5 };

test.each([
  [[1, 2, 3], 3],
  [[101, 102, 1, 2, 3], 3],
  [[101, 1, 2, 3, 4, 5], 5],
])('the lanes %j leave room for the log’s head and footer', (lanes, servers) => {
  const { scale, fontSize } = layoutSharedRows(SLIDE, 18, lanes, servers, LOG);
  expect(fontSize).toBeGreaterThanOrEqual(18);
  expect(scale(1)).toBeGreaterThanOrEqual(LOG.headHeight - 1e-9);
  expect(scale(lanes[0]) + scale.bandwidth() / 2).toBeGreaterThan(1.5);
  expect(scale(servers) + scale.bandwidth()).toBeCloseTo(
    SLIDE.height / fontSize - LOG.footerHeight,
  );
});

test('a wide log leaves the lanes 300 px', () => {
  const { logShare } = layoutSharedRows(SLIDE, 18, [1, 2, 3], 3, {
    ...LOG,
    minWidth: 70,
    width: 80,
  });
  expect((1 - logShare) * SLIDE.width).toBeGreaterThan(300);
});
