import type { Address } from '#simulator/address';

/**
 * Keeps each server's row (lane) in the *Ballots* and *Instances* views in the order of its events.
 * A server's mark may join an existing column only if none of its earlier marks, and no earlier
 * fault, repair or election, stands further right. Marks must be added in the order of their
 * events. A `position` is the index of a column.
 */
export interface LaneOrder {
  addMark(server: Address, position: number): void;
  /** Records a fault, a repair or an election at this column. It counts on every server's lane. */
  addTurningPoint(position: number): void;
  /** Whether a fault, a repair or an election stands to the right of this column. */
  isClosed(position: number): boolean;
  /** Whether the server's lane still reads in its true order with its next mark at this position. */
  allows(server: Address, position: number): boolean;
}

export function createLaneOrder(): LaneOrder {
  const lastPositions = new Map<Address, number>();
  let lastTurningPoint = -1;
  const getLastPosition = (server: Address): number => lastPositions.get(server) ?? -1;
  const isClosed = (position: number): boolean => position < lastTurningPoint;
  return {
    addMark(server: Address, position: number): void {
      lastPositions.set(server, Math.max(position, getLastPosition(server)));
    },
    addTurningPoint(position: number): void {
      lastTurningPoint = Math.max(position, lastTurningPoint);
    },
    isClosed,
    allows: (server: Address, position: number): boolean =>
      !isClosed(position) && getLastPosition(server) <= position,
  };
}
