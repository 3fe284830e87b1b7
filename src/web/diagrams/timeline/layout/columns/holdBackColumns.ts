import { getTravelState, type Hop } from '../geometry/motion';
import type { ColumnsLayout } from './layoutColumns';
import type { PlacedMark } from './placeColumn';

/** The columns in the middle of a transition. A mark is still pending while its request travels. */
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
