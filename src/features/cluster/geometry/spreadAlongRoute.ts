/**
 * Moves messages on one route (positions from 0 to 1) as little as possible so that they are at
 * least `gap` apart. Leading messages are pushed forward, up to the end of the route. Their order
 * is preserved.
 */
export function spreadAlongRoute(positions: readonly number[], gap: number): readonly number[] {
  const order = positions
    .map((_, i) => i)
    .sort((a, b) => at(positions, a) - at(positions, b) || a - b);
  const room = Math.min(gap, 1 / Math.max(1, positions.length - 1));
  const moved = positions.slice();
  for (let i = 1; i < order.length; i++) {
    const [behind, ahead] = [at(order, i - 1), at(order, i)];
    moved[ahead] = Math.max(at(moved, ahead), at(moved, behind) + room);
  }
  for (let i = order.length - 1, end = 1; i >= 0; i--, end -= room) {
    const nth = at(order, i);
    moved[nth] = Math.min(at(moved, nth), end);
    end = at(moved, nth);
  }
  return moved;
}

const at = (list: readonly number[], i: number): number => list[i] ?? 0;
