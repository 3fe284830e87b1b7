import { getTravelState, type Hop } from '../../layout/motion';
import { type ColumnsLayout, type PlacedMark, SYMBOL_SIZE } from './layoutColumns';

/** The columns in the middle of a transition. A mark is still pending while its request travels. */
export function holdBackColumns(layout: ColumnsLayout, hop: Hop): ColumnsLayout {
  function holdBack(placed: PlacedMark): PlacedMark {
    const { mark, box } = placed;
    if (!mark.request || getTravelState(mark.request, hop) === 'ended') return placed;
    const x = box.x + (box.width - SYMBOL_SIZE) / 2;
    const y = box.y + (box.height - SYMBOL_SIZE) / 2;
    return {
      mark: { ...mark, kind: 'pending', label: undefined, reply: undefined },
      box: { x, y, width: SYMBOL_SIZE, height: SYMBOL_SIZE },
    };
  }
  const columns = layout.columns.map((placed) => ({
    ...placed,
    marks: placed.marks.map(holdBack),
  }));
  return { ...layout, columns };
}
