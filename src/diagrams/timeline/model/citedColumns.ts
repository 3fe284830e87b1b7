import type { Evidence } from '../../../narration/facts/evidence';
import type { Column, ColumnMark } from '../columns/types';
import type { TimelineModel } from '../types';

/** A column with a message that the caption cites is folded last. */
export function withCitedColumns(
  model: TimelineModel,
  evidence: Evidence | undefined,
): TimelineModel {
  const ids = new Set<number | undefined>(evidence?.citations.flatMap((citation) => citation.ids));
  if (!model.columns || ids.size === 0) return model;
  const isCited = ({ message, request, answer }: ColumnMark): boolean =>
    [message, request, answer].some((one) => ids.has(one?.id));
  const columns = model.columns.columns.map(
    (column): Column =>
      column.marks.some(isCited) ? { ...column, importance: 'pointed' } : column,
  );
  return { ...model, columns: { ...model.columns, columns } };
}
