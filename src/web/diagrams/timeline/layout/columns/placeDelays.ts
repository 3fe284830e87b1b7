import { least } from 'd3-array';
import type { Delay } from '../../types/columns.ts';
import type { Rows } from './columnRows.ts';
import type { Extent } from './placeTexts.ts';

export interface PlacedDelay extends Delay, Extent {
  readonly y: number;
  readonly detourY: number;
}

const TRACK_GAP = 0.45;

/**
 * Routes the arrows of delayed messages above or below their lanes, so that they bypass the boxes
 * of the columns in between. Arrows that overlap get different heights.
 */
export function placeDelays(delays: readonly (Delay & Extent)[], rows: Rows): PlacedDelay[] {
  const placed: PlacedDelay[] = [];
  for (const delay of delays) {
    const y = rows.lanes.yOf(delay.lane);
    const overlapping = placed.filter(({ x1, x2 }) => x1 < delay.x2 && delay.x1 < x2);
    const countUsers = (track: number): number =>
      overlapping.filter(({ detourY }) => Math.abs(detourY - track) < TRACK_GAP / 2).length;
    placed.push({ ...delay, y, detourY: least(listTracks(y, rows), countUsers) ?? y });
  }
  return placed;
}

/**
 * Lists the y positions at which a delayed message's arrow can run alongside the lane at `y`, best
 * first.
 */
function listTracks(y: number, { lanes, firstLane, lastLane, markHeight }: Rows): number[] {
  const usual = Math.min(lanes.gap / 2, markHeight / 2 + 1);
  const sides = [...(y > firstLane ? [-1] : []), ...(y < lastLane ? [1] : [])];
  const offsets = [usual, usual + TRACK_GAP, usual - TRACK_GAP];
  return offsets.flatMap((offset) => sides.map((side) => y + side * offset));
}
