import type { Address } from '../../sim/address';

/**
 * The rule that orders a lane in *Ballots* and *Instances*: what a server did may join an existing
 * column only if nothing that it did earlier stands further right. Marks are added in the order of
 * their events, and a position is the index of a column.
 */
export interface LaneOrder {
  addMark(server: Address, position: number): void;
  /** Whether the server's lane still reads in its true order with its next mark at this position. */
  allows(server: Address, position: number): boolean;
}

export function createLaneOrder(): LaneOrder {
  const lastPositions = new Map<Address, number>();
  const getLastPosition = (server: Address): number => lastPositions.get(server) ?? -1;
  return {
    addMark(server: Address, position: number): void {
      lastPositions.set(server, Math.max(position, getLastPosition(server)));
    },
    allows: (server: Address, position: number): boolean => getLastPosition(server) <= position,
  };
}
