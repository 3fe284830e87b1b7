/*
 * A fold hides what happened, so columns that do not fit first get shorter wording:
 *
 *   full             wide plot        narrow plot
 *   prepare 1.S3     prepare          prepare
 *   wants Y          1.S3             1.S3
 *   [promised]       [yes]            [yes]
 *   [has X 1.S1]     [has X 1.S1]     [has X]
 */

import type { Column, ColumnMark, ColumnsModel } from '../types';
import { measureColumns, measureWithMinorFolded, NARROW_GAP } from './layoutColumns';

/** In em. Tablets and phones have narrower plots than this. */
export const THREE_ROW_PLOT = 38;

/** The dotted lane between these two symbols says the same. */
const SYMBOL_WORDS: readonly string[] = ['crashed', 'restarted'];

/** Columns that fit are returned as they are. */
export function abbreviateColumns(model: ColumnsModel, width: number): ColumnsModel {
  const hasBriefWording = model.columns.some(({ brief }) => brief);
  if (!hasBriefWording) return omitRepeatedWords(model, width);
  const reword = (shorten: (column: Column) => Column): ColumnsModel => ({
    ...model,
    columns: model.columns.map(shorten),
  });
  if (measureColumns(model) <= width) return model;
  if (width < THREE_ROW_PLOT) return { ...reword(toNarrowColumn), isAbbreviated: true };

  // Room that is only reserved goes before any word does, and a heading's words before an answer's.
  const unreserve = (column: Column): Column => ({ ...column, minWidth: undefined });
  const shortenHeading = (column: Column): Column => ({
    ...toBriefColumn(column),
    marks: column.marks,
  });
  // A wide plot would rather fold the minor columns, which explain nothing.
  const fitting = [model, reword(unreserve), reword(shortenHeading)].find(
    (one) => measureWithMinorFolded(one) <= width,
  );
  return fitting ?? { ...reword(toBriefColumn), isAbbreviated: true };
}

/** Only the first crash and the first restart keep their word, if that saves a fold. */
function omitRepeatedWords(model: ColumnsModel, width: number): ColumnsModel {
  if (measureColumns(model, NARROW_GAP) <= width) return model;
  const said = new Set<string | undefined>();
  const columns = model.columns.map((column) => {
    const marks = column.marks.map((mark) =>
      said.has(mark.word) ? { ...mark, word: undefined } : mark,
    );
    for (const { word } of marks) if (word && SYMBOL_WORDS.includes(word)) said.add(word);
    return { ...column, marks };
  });
  const shorter = { ...model, columns };
  return measureColumns(shorter, NARROW_GAP) <= width ? shorter : model;
}

function toBriefColumn(column: Column): Column {
  const { heading, footer } = column.brief ?? column;
  const [first, ...rest] = heading;
  const hasValue = ({ label }: ColumnMark): boolean =>
    label?.some(({ kind }) => kind === 'value') ?? false;
  return {
    ...column,
    heading: first && rest.length > 1 ? [first, rest.flat()] : heading,
    footer,
    marks: column.marks.map((mark) => (hasValue(mark) ? mark : abbreviateMark(mark))),
    minWidth: undefined,
  };
}

/** A fault keeps its symbol, and the lane after it shows what it did. */
const toNarrowColumn = (column: Column): Column => ({
  ...column,
  ...column.brief,
  marks: column.marks.map((mark) => ({ ...abbreviateMark(mark), word: undefined })),
  minWidth: undefined,
});

const abbreviateMark = (mark: ColumnMark): ColumnMark => ({
  ...mark,
  label: mark.briefLabel ?? mark.label,
});
