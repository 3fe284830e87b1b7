import type { Column, ColumnMark, ColumnsModel } from './model';

/** The same columns in their narrow wording, for a phone. Columns that have none are returned as they are. */
export function abbreviateColumns(model: ColumnsModel): ColumnsModel {
  const hasBriefWording = model.columns.some(({ brief }) => brief);
  return hasBriefWording ? { ...model, columns: model.columns.map(abbreviateColumn) } : model;
}

const abbreviateColumn = (column: Column): Column => ({
  ...column,
  ...column.brief,
  marks: column.marks.map(abbreviateMark),
  minWidth: undefined,
});

/** A fault keeps its symbol, and the lane after it shows what it did. */
const abbreviateMark = (mark: ColumnMark): ColumnMark => ({
  ...mark,
  label: mark.briefLabel ?? mark.label,
  word: undefined,
});
