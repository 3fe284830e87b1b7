import type { Point } from '../../../lib/geometry';
import type { Address } from '../../../sim/address';
import type { ClusterLayout } from './clusterLayout';
import type { PartitionSides } from './partitionSides';
import { subtractVectors, vectorLength } from './vectors';

/** A dragged card's position relative to the ring. */
export type DragZone = 'outside' | 'home' | 'inside';

/** A card dragged this many pixels beyond its position has left the ring. */
const LEAVE_DISTANCE = 34;
const REJOIN_RATIO = 0.62;

/** The distances from the ring's centre beyond which releasing a card changes the partition. */
export function getDragThresholds(
  { centers, hub }: ClusterLayout,
  server: Address,
): { readonly outer: number; readonly inner: number } {
  const home = vectorLength(subtractVectors(centers[server - 1] ?? hub, hub));
  return { outer: home + LEAVE_DISTANCE, inner: home * REJOIN_RATIO };
}

export function getDragZone(layout: ClusterLayout, server: Address, at: Point): DragZone {
  const { outer, inner } = getDragThresholds(layout, server);
  const distance = vectorLength(subtractVectors(at, layout.hub));
  if (distance >= outer) return 'outside';
  return distance <= inner ? 'inside' : 'home';
}

type Groups = readonly (readonly Address[])[];

/**
 * The partition after a card is released, or null if nothing changes. Outside the ring, the server
 * moves to the other side or is isolated. Inside, it rejoins the largest side.
 */
export function getPartitionAfterDrag(
  count: number,
  sides: PartitionSides,
  server: Address,
  zone: DragZone,
): Groups | null {
  const current: Groups = sides ?? [Array.from({ length: count }, (_, i) => i + 1)];
  const own = current.find((side) => side.includes(server)) ?? [];
  const others = current.filter((side) => side !== own);
  if (zone === 'home') return null;
  if (zone === 'outside') {
    if (own.length < 2) return null;
    return others.length === 1
      ? move(current, server, others[0])
      : move(current, server, undefined);
  }
  const main = current.reduce((best, side) => (side.length > best.length ? side : best));
  return main === own ? null : move(current, server, main);
}

/** Moves `server` to the group `target`, or to a new group if that is undefined. */
function move(groups: Groups, server: Address, target: readonly Address[] | undefined): Groups {
  const moved = groups.map((group) => {
    if (group === target) return [...group, server].sort((a, b) => a - b);
    return group.filter((member) => member !== server);
  });
  return [...moved, ...(target ? [] : [[server]])].filter((group) => group.length > 0);
}
