import type { LogColumn, LogGridModel } from './model';

/** The first visible column also stands for those before it, if all servers have forgotten them. */
export function getFirstColumn(model: LogGridModel, start: number): LogColumn {
  const column = model.getColumn(start);
  const { slot, accessibleName, chosen } = column;
  const isChoiceNeeded = chosen && (chosen.highlight !== undefined || chosen.values.length > 1);
  if (start === 0 || start >= (model.forgottenCount ?? 0) || isChoiceNeeded) return column;
  return {
    ...column,
    heading: `${slot - start}–${slot}`,
    accessibleName: `${accessibleName}, and all before it`,
    ...(chosen && { chosen: { accessibleName: chosen.accessibleName, values: [] } }),
  };
}

/**
 * The columns to have in view, the most important first. A forgotten slot comes after every slot in
 * use, so that it never takes the place of one.
 */
export function getKeptColumns(model: LogGridModel, wanted: readonly number[]): readonly number[] {
  const { columnCount, forgottenCount = 0, justForgottenCount = 0 } = model;
  const inUse = [...wanted, columnCount - 1, forgottenCount].filter(
    (column) => column >= forgottenCount && column < columnCount,
  );
  return [...inUse, forgottenCount - 1, forgottenCount - 1 - justForgottenCount];
}
