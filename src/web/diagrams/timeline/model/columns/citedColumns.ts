import type { Evidence } from '#engine/narration/facts/evidence';
import type { Column, ColumnMark, ColumnsModel } from '../../types/columns.ts';
import { listMessageIds } from './columnParts.ts';

/**
 * Outlines the one column that the caption is about, or that caused a violation. It also sets the
 * order in which columns are hidden when space is short. Unrelated columns are hidden first, then
 * those of the caption's slot and server, and last the outlined column and those with a cited
 * message.
 * @param describedEvent the event that the caption describes. It determines the outlined column if
 *   it begins a column, or if no cited message is shown in one.
 */
export function withCitedColumns(
  model: ColumnsModel,
  { citations, slot, server }: Evidence,
  describedEvent?: number,
): ColumnsModel {
  const ids = citations.flatMap((citation) => citation.ids);
  const isCited = (mark: ColumnMark): boolean =>
    listMessageIds(mark).some((id) => ids.includes(id));
  const cited = model.columns.filter(({ marks }) => marks.some(isCited));
  const isInSlot = (column: Column): boolean => slot === null || (column.slot ?? slot) === slot;
  const ofSlot = describedEvent === undefined ? [] : model.columns.filter(isInSlot);
  const isDescribed = ({ own, request, answer }: ColumnMark): boolean =>
    own?.step === describedEvent ||
    [request, answer].some((one) => one?.status !== 'pending' && one?.end.step === describedEvent);
  const rounds = (ids.length > 0 ? model.columns : ofSlot).filter((column) => column.slot === slot);
  const cause =
    model.violation && model.columns.findLast(({ marks }) => marks.some((mark) => mark.brokenRule));
  const outlined =
    cause ??
    ofSlot.findLast(({ firstStep }) => firstStep === describedEvent) ??
    cited.at(-1) ??
    ofSlot.findLast(({ marks }) => marks.some(isDescribed)) ??
    rounds.findLast(({ marks }) => marks.some(({ lane }) => lane === server)) ??
    rounds.at(-1);
  const crash = model.columns.findLast(({ marks }) =>
    marks.some(({ kind, lane }) => kind === 'fault' && lane === server),
  );
  const isOfNamedSlot = (column: Column): boolean =>
    column.slot === slot && column.decidedValue !== undefined;
  const isNamed = (column: Column): boolean =>
    column.importance !== 'pointed' && (column === crash || isOfNamedSlot(column));
  const columns = model.columns.map((column): Column => {
    const isPointed = column === outlined || cited.includes(column);
    if (!isPointed) return isNamed(column) ? { ...column, importance: 'cited' } : column;
    // A reported vote is the reason for all that follows it.
    const marks = column.marks.map((mark) =>
      mark.isReport && isCited(mark) ? { ...mark, isEmphasized: true } : mark,
    );
    return { ...column, marks, importance: 'pointed', isOutlined: column === outlined };
  });
  return { ...model, columns };
}
