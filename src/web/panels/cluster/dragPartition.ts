import { range } from 'd3-array';
import type { Point } from '#lib/geometry';
import type { Address } from '#simulator/address';
import { distance, getDirection } from '../../diagrams/cluster/layout/geometry';

/** Where a card is dragged, relative to its place. A card in the centre can only go `away`. */
export type DragZone = 'outside' | 'home' | 'inside' | 'away';

const ZONE_DISTANCE_PX = 34;

/** `home` is the card's place relative to the diagram's centre, and `offset` how far it has moved. */
export function getDragZone(home: Point, offset: Point): DragZone {
  const center = { x: 0, y: 0 };
  if (distance(center, home) < 2 * ZONE_DISTANCE_PX)
    return distance(center, offset) < ZONE_DISTANCE_PX ? 'home' : 'away';
  const outwards = getDirection(center, home);
  const moved = offset.x * outwards.x + offset.y * outwards.y;
  if (Math.abs(moved) < ZONE_DISTANCE_PX) return 'home';
  return moved > 0 ? 'outside' : 'inside';
}

type Groups = readonly (readonly Address[])[];

/**
 * The partition after a card is released, or null if nothing changes. Outside the ring, the server
 * moves to the other side or is isolated. Inside, it rejoins the largest side. Away is
 * inside for a server that is cut off, and outside for any other.
 */
export function getPartitionAfterDrag(
  count: number,
  sides: Groups | null,
  server: Address,
  zone: DragZone,
): Groups | null {
  const current: Groups = sides ?? [range(1, count + 1)];
  const own = current.find((side) => side.includes(server)) ?? [];
  const others = current.filter((side) => side !== own);
  if (zone === 'home') return null;
  const main = current.reduce((best, side) => (side.length > best.length ? side : best));
  if (zone === 'outside' || (zone === 'away' && main === own)) {
    if (own.length < 2) return null;
    return others.length === 1
      ? move(current, server, others[0])
      : move(current, server, undefined);
  }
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
