import { type ColumnMark, type ColumnsModel, getMarkStep } from '../../types/columns.ts';

/**
 * If an acceptor rejects a request at this step, highlights the cause: that acceptor's earlier
 * promise or vote for the higher ballot.
 */
export function outlineRejectionCause(model: ColumnsModel, step: number): ColumnsModel {
  const rejection = model.columns
    .flatMap(({ marks }) => marks)
    .find((mark) => mark.seenBallot !== undefined && getMarkStep(mark) === step);
  if (!rejection) return model;
  const cause = model.columns
    .filter(({ group }) => group === rejection.seenBallot)
    .flatMap(({ marks }) => marks)
    .find((mark) => mark.lane === rejection.lane && isAgreement(mark));
  const columns = model.columns.map((column) => ({
    ...column,
    marks: column.marks.map((mark) => (mark === cause ? { ...mark, isEmphasized: true } : mark)),
  }));
  return { ...model, columns };
}

const isAgreement = ({ kind }: ColumnMark): boolean => kind === 'promised' || kind === 'accepted';
