import { describe, expect, test } from 'vitest';
import {
  type ColumnViewport,
  getScrollLeftForColumn,
  getScrollLeftForNewest,
  getTotalColumnCount,
  getVisibleColumnRange,
  isColumnInView,
} from './columnWindow';

const lane = (scrollLeft = 0): ColumnViewport => ({ scrollLeft, width: 394, columnWidth: 68 });

describe('the columns of the log', () => {
  test('fill the viewport before anything is proposed', () => {
    expect(getTotalColumnCount(-1, lane())).toBe(6);
  });

  test('leave space after the newest', () => {
    expect(getTotalColumnCount(20, lane())).toBe(23);
  });

  test('are rendered if visible or within the overscan', () => {
    expect(getVisibleColumnRange(10_000, lane())).toEqual({ first: 0, end: 8 });
    expect(getVisibleColumnRange(10_000, lane(5000 * 68))).toEqual({ first: 4998, end: 5008 });
    expect(getVisibleColumnRange(10, lane(4 * 68))).toEqual({ first: 2, end: 10 });
  });

  test('are limited to one before they are measured', () => {
    expect(getVisibleColumnRange(10, { scrollLeft: 0, width: 0, columnWidth: 0 })).toEqual({
      first: 0,
      end: 1,
    });
  });
});

describe('following the newest instance', () => {
  test('always shows it, and never scrolls past the last column', () => {
    for (let newest = -1; newest < 200; newest++) {
      const scrollLeft = getScrollLeftForNewest(newest, lane(12_345));
      const end = getTotalColumnCount(newest, lane()) * 68;
      expect(newest < 0 || isColumnInView(newest, lane(scrollLeft))).toBe(true);
      expect(scrollLeft + 394).toBeLessThanOrEqual(end);
      expect(scrollLeft % 68).toBe(0);
    }
  });

  test('scrolls less often than new instances appear', () => {
    const places = Array.from({ length: 30 }, (_, newest) =>
      getScrollLeftForNewest(newest, lane()),
    );
    expect(new Set(places).size).toBeLessThan(15);
  });
});

test('a column out of view is centred, and one in view stays in place', () => {
  expect(getScrollLeftForColumn(3, lane())).toBe(0);
  expect(isColumnInView(100, lane(getScrollLeftForColumn(100, lane())))).toBe(true);
});
