import type { Address } from '#simulator/address';

/**
 * Keeps the markers in each server's row (lane) of the *Ballots* and *Instances* views in
 * chronological order. A server's marker may join an existing column only if none of its earlier
 * markers, and no earlier fault, repair or election, is further right. Markers must be added in the
 * order of their events. A `position` is the index of a column.
 */
export interface LaneOrder {
  addMark(server: Address, position: number): void;
  /**
   * Records a fault, a repair or an election in the column at `position`. It affects the order of
   * every server's row.
   */
  addTurningPoint(position: number): void;
  /**
   * Whether there is a fault, a repair or an election to the right of this column, so that no
   * marker may be added to the column.
   */
  isClosed(position: number): boolean;
  /**
   * Whether the server's row of the timeline stays in chronological order if its next marker goes
   * in the column at `position`.
   */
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
