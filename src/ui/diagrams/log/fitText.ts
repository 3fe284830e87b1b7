import { sort } from 'd3-array';
import { countLines, getTextWidth } from '../textWidth';
import { type LogLayout, SPACE, STATUS_WIDTH } from './layout';
import type { LogCell, LogFieldEntry } from './model';

/** With its padding. */
export const getChipWidth = (text: string): number => getTextWidth(text) + 0.75;

/** A status is lighter and tighter than the text that the estimate is for. */
const STATUS_SHARE = 0.94;
const CELL_PADDING = 0.3;
/** Keeps a vote's second line off its thick outline. Its ballot can move to the first line. */
const VOTE_PADDING = 0.7;
/** Between the parts of a line. */
const SPACING = 0.25;

/** The fullest wording of a cell that fits. Its tooltip and accessible name always say everything. */
export function fitCell(
  cell: LogCell,
  { cellWidth, isSingleLine }: Pick<LogLayout, 'cellWidth' | 'isSingleLine'>,
): LogCell {
  const { kind, value, detail, status, isHole } = cell;
  const wordings = [{ detail, status }];
  if ((kind === 'accepted' || kind === 'promised') && isHole)
    wordings.splice(0, 1, ...[`${status}, hole`, 'hole'].map((one) => ({ detail, status: one })));
  else if (kind === 'accepted') wordings.unshift({ detail: '', status: `${status} ${detail}` });
  else if (kind === 'promised' && isSingleLine)
    wordings.unshift({ detail: '', status: `${status} ${detail}` });
  if (isSingleLine) {
    // Only the ballot tells one promise from another.
    if (kind === 'promised' && !isHole) wordings.push({ detail: '', status: `promise ${detail}` });
    if (kind === 'promised')
      wordings.push({ detail: '', status: `${isHole ? 'hole' : 'P'} ${detail}` });
    else wordings.push({ detail: '', status: isHole ? 'hole' : status });
    if (cell.briefStatus && kind !== 'promised')
      wordings.push({ detail: '', status: cell.briefStatus });
  } else if (cellWidth < STATUS_WIDTH && kind === 'accepted')
    // A compact cell has no room for a ballot beside its value.
    wordings.splice(0, wordings.length, { detail: '', status: isHole ? 'hole' : status });
  else if (cellWidth < STATUS_WIDTH && kind !== 'promised')
    wordings.push({ detail, status: cell.briefStatus ?? status });
  const fits = (one: (typeof wordings)[number]): boolean => {
    const first =
      (value ? getChipWidth(value.text) : 0) +
      getTextWidth(one.detail) +
      (one.detail ? 2 * SPACING : SPACING);
    const width = STATUS_SHARE * getTextWidth(one.status) + (isSingleLine ? first : 0);
    const padding = kind === 'accepted' && !isSingleLine && !isHole ? VOTE_PADDING : CELL_PADDING;
    return width + padding <= cellWidth;
  };
  return { ...cell, ...(wordings.find(fits) ?? wordings.at(-1)) };
}

/** As many of a field's entries as fit, and an ellipsis for the others. */
export function fitEntries(
  entries: readonly LogFieldEntry[],
  width: number,
  lines: number,
): readonly LogFieldEntry[] {
  function take(count: number): readonly LogFieldEntry[] {
    const kept = sort(entries.slice(0, count), ({ order }) => order ?? Infinity);
    return count < entries.length ? [...kept, { text: '…' }] : kept;
  }
  const getWidths = (count: number) => take(count).map(({ text }) => getTextWidth(text));
  let count = entries.length;
  while (count > 1 && countLines(getWidths(count), width, SPACE) > lines) count--;
  return take(count);
}
