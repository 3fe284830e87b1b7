import { sum } from 'd3-array';
import { fitEntryLabel } from '../../fitEntryLabel.ts';
import { getTextWidth } from '../../textWidth.ts';
import { LINE_PADDING, PART_GAP } from '../sizes.ts';
import type { Line, Part } from '../types.ts';

/** The padding of the parts that are drawn in a box, both sides together. */
const PADDINGS: Readonly<Partial<Record<Part['kind'], number>>> = { value: 0.7, vote: 0.3 };

/** Regular text is narrower than the semibold text whose width is estimated. */
const REGULAR = 0.95;
const REGULAR_KINDS: readonly Part['kind'][] = ['term', 'slot', 'flag'];

/** The kinds of part in the order in which they take their short texts. */
const SHORTENED: readonly Part['kind'][] = ['term', 'flag', 'slot', 'strong', 'note'];

/** A value is shortened to this width before any words are. */
const USUAL_VALUE_WIDTH = 9;

const ELLIPSIS: Part = { text: '…', kind: 'term' };

const getPartWidth = ({ text, kind }: Part): number =>
  getTextWidth(text) * (REGULAR_KINDS.includes(kind) ? REGULAR : 1) + (PADDINGS[kind] ?? 0);

export const getLineWidth = (line: Line): number =>
  sum(line, getPartWidth) + PART_GAP * (line.length - 1) + 2 * LINE_PADDING;

/**
 * Shortens a line until it is at most `width` em wide. Words first take their short texts, then
 * values are abbreviated, and then the optional parts give way to an ellipsis. If even that is too
 * wide, the ellipsis replaces the last words before those at the line's end.
 */
export function fitLine(line: Line, width: number): Line {
  let parts = [...line];
  const getExcess = (): number => getLineWidth(parts.filter(({ text }) => text)) - width;

  function shorten(kind: Part['kind'], getText: (whole: Part, now: Part) => string): void {
    for (const [i, part] of line.entries())
      if (part.kind === kind && getExcess() > 0)
        parts[i] = { ...part, text: getText(part, parts[i] as Part) };
  }

  shorten('value', ({ text }) => fitEntryLabel(text, USUAL_VALUE_WIDTH));
  for (const kind of SHORTENED) shorten(kind, ({ text, short = text }) => short);
  shorten('value', (whole, now) => fitEntryLabel(whole.text, getTextWidth(now.text) - getExcess()));
  // The servers of one tally must be written alike.
  if (getExcess() > 0)
    parts = parts.map((part) =>
      part.kind === 'vote' ? { ...part, text: part.short ?? '' } : part,
    );
  parts = parts.filter(({ text }) => text);
  while (getExcess() > 0) {
    const end = parts.findIndex(({ isAtEnd }) => isAtEnd);
    const optional = parts.findLastIndex(({ isOptional }) => isOptional);
    const last =
      optional >= 0
        ? optional
        : parts.findLastIndex((part, i) => part !== ELLIPSIS && (end < 0 || i < end));
    if (last < 0) break;
    parts = parts.flatMap((part, i) => (i === last ? ELLIPSIS : part === ELLIPSIS ? [] : part));
  }
  return parts;
}
