import { describe, expect, test } from 'vitest';
import {
  getListHeight,
  getRowTop,
  getScrollTopForRow,
  getVisibleRowRange,
  type RowMetrics,
} from './windowing.ts';

const closed: RowMetrics = { count: 5000, height: 24, open: -1, extra: 0 };
const open: RowMetrics = { ...closed, open: 100, extra: 60 };

describe('a long list', () => {
  test('is as tall as its rows plus the expanded row’s extra height', () => {
    expect(getListHeight(closed)).toBe(120_000);
    expect(getListHeight(open)).toBe(120_060);
    expect(getListHeight({ ...open, count: 50 })).toBe(1200);
  });

  test('shifts the rows below the expanded one', () => {
    expect(getRowTop(100, open)).toBe(2400);
    expect(getRowTop(101, open)).toBe(2484);
  });

  test.each([0, 1000, 2390, 2410, 2450, 2470, 2490, 60_000, 119_800])(
    'renders all visible rows at %i',
    (top) => {
      for (const rows of [closed, open]) {
        const { first, end } = getVisibleRowRange(top, 200, rows);
        expect(getRowTop(first, rows)).toBeLessThanOrEqual(top);
        expect(end === rows.count || getRowTop(end, rows) >= top + 200).toBe(true);
        expect(end - first).toBeLessThan(20);
      }
    },
  );

  test('scrolls no further than needed', () => {
    expect(getScrollTopForRow(10, 0, 200, closed)).toBe(64);
    expect(getScrollTopForRow(3, 0, 200, closed)).toBe(0);
    expect(getScrollTopForRow(3, 500, 200, closed)).toBe(72);
    // An expanded row taller than the viewport is aligned to its top.
    expect(getScrollTopForRow(100, 0, 50, open)).toBe(2400);
  });
});
