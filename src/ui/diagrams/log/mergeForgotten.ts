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
