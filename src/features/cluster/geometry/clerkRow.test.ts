import { describe, expect, test } from 'vitest';
import { getFirstClerkAfterExpand, layoutClerkRow } from './clerkRow';

const names = (stands: ReturnType<typeof layoutClerkRow>) =>
  stands.map(({ first, last }) => (first === last ? `${first}` : `${first}–${last}`)).join(' ');

describe('the clerk row', () => {
  test('spaces all clerks evenly while they fit', () => {
    expect(layoutClerkRow(3, 1, 300).map(({ x }) => x)).toEqual([50, 150, 250]);
  });

  test('groups the clerks that do not fit', () => {
    expect(names(layoutClerkRow(30, 1, 435))).toBe('1 2 3 4 5 6 7 8 9–30');
    expect(names(layoutClerkRow(30, 9, 435))).toBe('1–8 9 10 11 12 13 14 15 16 17–30');
    expect(names(layoutClerkRow(30, 30, 435))).toBe('1–22 23 24 25 26 27 28 29 30');
  });

  test('reveals every clerk as groups are expanded, in both directions', () => {
    const seen = new Set<number>();
    let stands = layoutClerkRow(30, 1, 320);
    for (const end of ['last', 'first'] as const) {
      const total = end === 'last' ? 30 : 1;
      for (;;) {
        for (const { first, last } of stands) if (first === last) seen.add(first);
        const group = end === 'last' ? stands.at(-1) : stands[0];
        if (!group || group.first === group.last) break;
        stands = layoutClerkRow(30, getFirstClerkAfterExpand(stands, group), 320);
      }
      expect(stands.some(({ first, last }) => first === total && last === total)).toBe(true);
    }
    expect(seen.size).toBe(30);
  });

  test('never overlaps spots or leaves the row', () => {
    for (const width of [320, 380, 435, 900])
      for (let from = 1; from <= 30; from++) {
        const edges = layoutClerkRow(30, from, width).flatMap(({ x, first, last }) => {
          const half = first === last ? 17 : 26;
          return [x - half, x + half];
        });
        expect(edges).toEqual(edges.toSorted((a, b) => a - b));
        expect(edges[0]).toBeGreaterThanOrEqual(0);
        expect(edges.at(-1)).toBeLessThanOrEqual(width);
      }
  });
});
