import { describe, expect, test } from 'vitest';
import type { ClusterLayout } from './clusterLayout';
import { createTestLayout } from './clusterLayout.testkit';
import type { PartitionSides } from './partitionSides';
import { areBoxesApart } from './vectors';

/**
 * Canvas sizes for desktop, phone, desktop with a caption, lecture, and small and large screens.
 */
const STAGES = [
  { width: 347, height: 348 },
  { width: 320, height: 360 },
  { width: 380, height: 196 },
  { width: 435, height: 322 },
  { width: 360, height: 350 },
  { width: 435, height: 298 },
  { width: 900, height: 620 },
  { width: 900, height: 830 },
];
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const CASES = COUNTS.flatMap((count) => STAGES.map((stage) => ({ count, stage, ...stage })));

describe('the layout', () => {
  test.each(CASES)(
    'of $count servers on $width × $height keeps all cards apart and on the canvas',
    ({ count, stage }) => {
      for (const touch of [false, true]) {
        const layout = createTestLayout({ count, canvas: stage, touch });
        expect(overlaps(layout)).toEqual([]);
        expect(outside(layout)).toEqual([]);
      }
    },
  );

  test.each(CASES)(
    'of $count servers on $width × $height keeps them apart when partitioned',
    ({ count, stage }) => {
      for (const sides of partitionsOf(count)) {
        const layout = createTestLayout({ count, canvas: stage, sides });
        expect(overlaps(layout)).toEqual([]);
        expect(outside(layout)).toEqual([]);
      }
    },
  );

  test('never uses text below 12 px, whatever the theme’s text scale', () => {
    for (const scale of [1, 1.25, 1.5]) {
      for (const count of COUNTS) {
        expect(12 * scale * createTestLayout({ count, scale }).card.zoom).toBeGreaterThanOrEqual(
          12 - 1e-9,
        );
      }
    }
  });

  test('shows all registers of up to nine servers on the first screen', () => {
    expect(COUNTS.map((count) => createTestLayout({ count }).card.kind)).not.toContain('chip');
  });

  test('flattens the ring on a short canvas before it drops registers', () => {
    const low = createTestLayout({ canvas: { width: 435, height: 200 } });
    expect(low.card).toMatchObject({ kind: 'compact', flat: true });
    expect(overlaps(low)).toEqual([]);
  });

  test('uses larger cards on a larger canvas', () => {
    const large = createTestLayout({ canvas: { width: 900, height: 830 } }).card;
    expect(large.zoom).toBeGreaterThan(1.4);
    expect(large.kind).toBe('full');
  });

  test('gives cards the same size whatever the partition', () => {
    const sizes = partitionsOf(5).map((sides) => createTestLayout({ sides }).card);
    expect(new Set(sizes.map((size) => JSON.stringify(size))).size).toBe(1);
  });

  test('pulls the sides of a partition apart', () => {
    const whole = createTestLayout();
    const split = createTestLayout({ sides: [[1], [2, 3, 4, 5]] });
    expect(split.centers[0]?.y).toBeLessThan(whole.centers[0]?.y ?? 0);
    expect(split.centers[3]?.y).toBeGreaterThan(whole.centers[3]?.y ?? 0);
  });

  test('keeps a row free for clerks', () => {
    const { clerks, clerk, centers, card } = createTestLayout({ clerks: 3 });
    const lowest = Math.max(...centers.map(({ y }) => y + card.height / 2));
    expect(clerks).toHaveLength(3);
    for (const { y } of clerks) expect(y - clerk.height / 2).toBeGreaterThanOrEqual(lowest);
  });
});

function overlaps({ centers, card }: ClusterLayout): string[] {
  return centers.flatMap((a, i) =>
    centers
      .slice(i + 1)
      .flatMap((b, j) => (areBoxesApart(a, b, card, 0) ? [] : [`S${i + 1} on S${i + j + 2}`])),
  );
}

function outside({ centers, card, canvas }: ClusterLayout): string[] {
  return centers.flatMap(({ x, y }, i) => {
    const inside =
      x >= card.width / 2 &&
      y >= card.height / 2 &&
      x <= canvas.width - card.width / 2 &&
      y <= canvas.height - card.height / 2;
    return inside ? [] : [`S${i + 1}`];
  });
}

/**
 * Partitions that split off one server, two neighbours, every second server, and all from each
 * other.
 */
function partitionsOf(count: number): NonNullable<PartitionSides>[] {
  const servers = Array.from({ length: count }, (_, i) => i + 1);
  const without = (out: number[]) => [servers.filter((server) => !out.includes(server)), out];
  const splits = [
    ...servers.map((server) => without([server])),
    ...servers.slice(0, -1).map((server) => without([server, server + 1])),
    without(servers.filter((server) => server % 2 === 0)),
    servers.map((server) => [server]),
  ];
  return splits
    .map((sides) => sides.filter((side) => side.length > 0))
    .filter((sides) => sides.length > 1);
}
