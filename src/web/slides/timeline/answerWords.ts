/*
 * Rewords the diagrams of lessons that have not introduced promises yet, so that the reply to a
 * prepare is called an "answer". Accessible names are not changed.
 */

import type { LogCell, LogGridModel } from '../../diagrams/log/types.ts';
import type { LabelPart, TimelineArrow } from '../../diagrams/timeline/types/marks.ts';

/**
 * Replaces the word "promise" with "answer", for lessons that have not introduced promises yet. Use
 * it only on built-in text, never on text that a user wrote.
 */
export const wordAsAnswer = (text: string): string =>
  text
    .replace(/\b(a) (?=promise\b)/gi, '$1n ')
    .replace(/\bpromis(ed|ing)\b/g, 'answer$1')
    .replace(/\bpromise(s?)\b/g, 'answer$1');

export function labelAsAnswer(arrow: TimelineArrow): TimelineArrow {
  const reword = (part: LabelPart): LabelPart =>
    part.kind === 'value' ? part : { ...part, text: wordAsAnswer(part.text) };
  return {
    ...arrow,
    lines: arrow.lines.map((line) => line.map(reword)),
    ...(arrow.dropLabel && { dropLabel: wordAsAnswer(arrow.dropLabel) }),
  };
}

function markAsAnswered(cell: LogCell): LogCell {
  if (cell.kind !== 'promised') return cell;
  const reason = `This server has answered ballot ${cell.detail}, and has not voted.`;
  return { ...cell, status: 'answered', reason };
}

export function withAnsweredCells(model: LogGridModel): LogGridModel {
  return {
    ...model,
    getColumn(index) {
      const column = model.getColumn(index);
      return { ...column, cells: column.cells.map(markAsAnswered) };
    },
  };
}
