import { getTravelState, type Hop } from '../geometry/motion.ts';
import type { ColumnsLayout } from './layoutColumns.ts';
import type { PlacedMark } from './placeColumn.ts';

/**
 * Returns the columns as they are drawn partway through an animated transition. A server's box is
 * shown as pending until the request to that server has arrived.
 */
export function holdBackColumns(layout: ColumnsLayout, hop: Hop): ColumnsLayout {
  function holdBack(placed: PlacedMark): PlacedMark {
    const { kind, lane, message, request, answer } = placed.mark;
    const isEarlierVote = kind === 'accepted' && request?.status === 'pending';
    if (!request || isEarlierVote || getTravelState(request, hop) === 'ended') return placed;
    return { ...placed, mark: { kind: 'pending', lane, message, request, answer }, lines: [] };
  }
  const columns = layout.columns.map((placed) => ({
    ...placed,
    marks: placed.marks.map(holdBack),
  }));
  return { ...layout, columns };
}
