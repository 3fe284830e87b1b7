/*
 * In *Be the network*, a rejection stays in its request's column, as on a whiteboard. It may then
 * stand left of the promise that caused it, so it names that ballot and says that it came later:
 *
 *          accept 1.S1    prepare 1.S3
 *   S2     too late:      promised
 *          saw 1.S3
 */

import { type Column, type ColumnMark, type ColumnsModel, getMarkStep } from '../../types/columns';

const TOO_LATE_SIGN = { text: 'too late: arrived after the ballot that it saw' };

/** Words each rejection with its cause. If the rejection at this step was too late, its cause is outlined. */
export function nameRejectionCauses(model: ColumnsModel, step: number): ColumnsModel {
  const laterCauses = new Map<ColumnMark, ColumnMark>();
  for (const [position, { marks }] of model.columns.entries())
    for (const mark of marks) {
      const cause = findLaterCause(model.columns, position, mark);
      if (cause) laterCauses.set(mark, cause);
    }
  const [, outlined] = [...laterCauses].find(([mark]) => getMarkStep(mark) === step) ?? [];
  function reword(mark: ColumnMark): ColumnMark {
    if (mark === outlined) return { ...mark, isEmphasized: true };
    return mark.brokenRule ? mark : nameCause(mark, laterCauses.has(mark));
  }
  return {
    ...model,
    columns: model.columns.map((column) => ({ ...column, marks: column.marks.map(reword) })),
    keyLead: laterCauses.size > 0 ? [TOO_LATE_SIGN] : undefined,
  };
}

/** The promise or vote that caused a rejection, if it stands to the right of this position. */
function findLaterCause(
  columns: readonly Column[],
  position: number,
  { lane, seenBallot }: ColumnMark,
): ColumnMark | undefined {
  if (seenBallot === undefined) return undefined;
  const isAgreement = (mark: ColumnMark): boolean =>
    mark.lane === lane && (mark.kind === 'promised' || mark.kind === 'accepted');
  const causePosition = columns.findIndex(
    ({ group, marks }) => group === seenBallot && marks.some(isAgreement),
  );
  return causePosition > position ? columns[causePosition]?.marks.find(isAgreement) : undefined;
}

/** Every wording has the cause, since the lane would mislead without it. */
function nameCause(mark: ColumnMark, isTooLate: boolean): ColumnMark {
  if (mark.seenBallot === undefined) return mark;
  const result = isTooLate ? 'too late:' : 'rejected:';
  const cause = `saw ${mark.seenBallot}`;
  return {
    ...mark,
    fullLabel: [[{ text: result }], [{ text: cause }]],
    label: [{ text: `${result} ${cause}`, narrowText: cause }],
    briefLabel: undefined,
  };
}
