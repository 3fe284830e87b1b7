import { range } from 'd3-array';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import type { Snapshot } from '../../scenario/run';
import { getHighestMin } from '../queries/logMarkers';

/** Bounds the work for a decision far beyond the log's end. */
const MAX_SLOTS_BACK = 1000;

export const isUndecided = ({ facts }: Snapshot, slot: number): boolean =>
  getSlotFacts(facts, slot).learned.length === 0;

/** The slots below a decided one that no server has decided. */
export function listHolesBelow(snapshot: Snapshot, decided: number): readonly number[] {
  const start = Math.max(getHighestMin(snapshot), decided - MAX_SLOTS_BACK);
  return range(start, decided).filter((slot) => isUndecided(snapshot, slot));
}
