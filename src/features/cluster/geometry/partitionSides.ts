import type { Address } from '../../../sim/address';

/** Null when the network is not partitioned. */
export type PartitionSides = readonly (readonly Address[])[] | null;

/**
 * The order of servers around the ring. It is the address order unless that would scatter a side of
 * the partition; then each side is made contiguous, moving as few servers as possible.
 */
export function getRingOrder(count: number, sides: PartitionSides): readonly Address[] {
  const home = Array.from({ length: count }, (_, i) => i + 1);
  if (!sides || areSidesContiguous(home, sides)) return home;
  const together = sides.flat();
  const rotations = home.map((_, turn) => [...together.slice(turn), ...together.slice(0, turn)]);
  const atHome = (order: readonly Address[]) =>
    order.filter((server, i) => server === i + 1).length;
  return rotations.reduce((best, order) => (atHome(order) > atHome(best) ? order : best));
}

export function findSideIndex(sides: NonNullable<PartitionSides>, server: Address): number {
  return sides.findIndex((side) => side.includes(server));
}

function areSidesContiguous(
  order: readonly Address[],
  sides: NonNullable<PartitionSides>,
): boolean {
  return findSideBoundaries(order, sides).length <= Math.max(2, sides.length);
}

/** The ring positions after which a different side begins. */
export function findSideBoundaries(
  order: readonly Address[],
  sides: NonNullable<PartitionSides>,
): readonly number[] {
  return order.flatMap((server, i) => {
    const next = order[(i + 1) % order.length] ?? server;
    return findSideIndex(sides, server) === findSideIndex(sides, next) ? [] : [i];
  });
}
