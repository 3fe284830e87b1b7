/*
 * Crosses that would overlap become one cross with a count, as when several replies reach a server
 * that has crashed:
 *
 *   S1  --xxxx--        S1  -----x 4 lost
 *        ////                  ///
 */

import { groups, max, sort } from 'd3-array';
import type { TimelineArrow } from '../../types/marks.ts';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import type { LabelRequest } from '../labels/labelRequests.ts';
import {
  findPosition,
  type Obstacles,
  PAST_ARROW_COST,
  type PlacedArrow,
  type PlacedLabel,
  placeArrow,
} from '../labels/placement.ts';

/**
 * Two crosses (the ✕ that ends a dropped message) overlap if their centres are closer than this, in
 * em.
 */
const CROSS_WIDTH = 1;
/**
 * The distance, in em, from the centre of a merged cross (one ✕ for several dropped messages) to
 * the number beside it.
 */
const COUNT_GAP = 0.55;

/**
 * Merges the crosses of dropped messages where they would overlap, by moving each group onto its
 * rightmost cross. Returns the groups and the adjusted scale.
 */
export function mergeCrosses(
  arrows: readonly TimelineArrow[],
  xOf: StepScale,
  lanes: LaneLayout,
): { readonly merged: readonly (readonly PlacedArrow[])[]; readonly xOf: StepScale } {
  const lost = arrows
    .filter(({ status }) => status === 'dropped')
    .map((arrow) => placeArrow(arrow, xOf, lanes));
  const merged = groups(lost, ({ y2 }) => y2.toFixed(1))
    .flatMap(([, row]) => groupNeighbours(sort(row, ({ x2 }) => x2)))
    .filter((group) => group.length > 1);
  if (merged.length === 0) return { merged, xOf };
  const moved = new Map(
    merged.flatMap((group) =>
      group.map(({ arrow }) => [arrow.end.step, max(group, ({ x2 }) => x2)]),
    ),
  );
  return { merged, xOf: (step) => moved.get(step) ?? xOf(step) };
}

function groupNeighbours(row: readonly PlacedArrow[]): PlacedArrow[][] {
  const all: PlacedArrow[][] = [];
  for (const placed of row) {
    const group = all.at(-1);
    if (group && placed.x2 - (group.at(-1) as PlacedArrow).x2 < CROSS_WIDTH) group.push(placed);
    else all.push([placed]);
  }
  return all;
}

/**
 * Places a count, such as "4 lost", beside each cross that represents several dropped messages. The
 * count is a bare number if the longer text would cover an arrow, or if another label already
 * mentions the loss.
 */
export function placeCrossCounts(
  merged: readonly (readonly PlacedArrow[])[],
  xOf: StepScale,
  area: Omit<Obstacles, 'labels'>,
): readonly PlacedLabel[] {
  const labels: PlacedLabel[] = [];
  for (const group of merged) {
    const isNamed = group.some(({ arrow }) => arrow.dropLabel && arrow.focus !== 'past');
    const place = (text: string, limit?: number): PlacedLabel | null =>
      findPosition(
        requestCount(group.at(-1) as PlacedArrow, text),
        xOf,
        { ...area, labels },
        limit,
      );
    const label =
      (!isNamed && place(`${group.length} lost`, PAST_ARROW_COST)) || place(`${group.length}`);
    if (label) labels.push(label);
  }
  return labels;
}

function requestCount({ arrow, y1, y2 }: PlacedArrow, text: string): LabelRequest {
  const rows = [[{ text }]];
  const size = { width: getLabelWidth([{ text }]), height: LINE_HEIGHT };
  // The count stands on the arrows' side of the cross, away from the lane that they did not reach.
  const y = y1 > y2 ? y2 - LINE_HEIGHT / 3 : y2 - (2 * LINE_HEIGHT) / 3;
  return {
    key: `count ${arrow.id}`,
    kind: 'drop',
    step: arrow.end.step,
    rows,
    tone: 'fault',
    importance: 'essential',
    arrow,
    getCandidates(xOf) {
      const x = xOf(arrow.end.step);
      return [x + COUNT_GAP, x - COUNT_GAP - size.width].map((left) => ({ ...size, x: left, y }));
    },
  };
}
