/*
 * Emphasizes the part of the log that a slide is about. It fades whole columns and only outlines
 * single cells, so that cells with the same state in one column keep the same fill.
 */

import type { ScriptHighlightTarget } from '#engine/scenario/format/index';
import { getCellText, type LogCell, type LogColumn, type LogGridModel } from '../types.ts';

export interface SlideFocus {
  readonly targets: readonly ScriptHighlightTarget[];
  /** `start` is the log before the slide's events, and `end` is the log after them. */
  readonly start: LogGridModel;
  readonly end: LogGridModel;
}

/**
 * Returns the log with the slide's subject emphasized. Columns that the slide neither changes nor
 * highlights are faded.
 * @param model the log at any point during the transition to the slide
 */
export function withSlideFocus(model: LogGridModel, focus: SlideFocus): LogGridModel {
  const { targets, start, end } = focus;
  if (targets.length === 0) return model;
  const pointedSlots = targets.map(getTargetSlot);
  const pointsAtCell = targets.some((target) => 'server' in target && target.seq !== undefined);

  function getColumn(index: number): LogColumn {
    const column = model.getColumn(index);
    const before = start.getColumn(index).cells;
    const after = end.getColumn(index).cells;
    const isChanged = after.some((cell, row) => getCellText(cell) !== getCellText(before[row]));
    const isFaded = !isChanged && !pointedSlots.includes(column.slot);
    const cells = column.cells.map((cell, row) => ({
      ...cell,
      isFaded,
      hasCaughtUp: !pointsAtCell && hasCaughtUp(cell, row, before),
      replacedText: cell.highlight && findReplacedVote(cell, before[row]),
    }));
    return { ...column, cells };
  }
  return { ...model, getColumn };
}

function getTargetSlot(target: ScriptHighlightTarget): number | undefined {
  if ('chosen' in target) return target.chosen;
  if ('sent' in target) return target.sent.seq;
  if ('message' in target) return target.message.seq;
  return 'seq' in target ? target.seq : undefined;
}

/**
 * Whether this cell has just become decided or applied, in a slot where another server had already
 * reached that state.
 * @param before the column's cells before the slide's events
 */
function hasCaughtUp({ kind }: LogCell, row: number, before: readonly LogCell[]): boolean {
  const isSettled = kind === 'decided' || kind === 'applied';
  const isNew = before[row]?.kind !== kind;
  return isSettled && isNew && before.some((one) => one.kind === kind || one.kind === 'applied');
}

function findReplacedVote(cell: LogCell, before: LogCell | undefined): string | undefined {
  const hasVotedAgain = cell.kind === 'accepted' && before?.kind === 'accepted';
  const earlier = before?.value?.text;
  return hasVotedAgain && earlier !== cell.value?.text ? earlier : undefined;
}
