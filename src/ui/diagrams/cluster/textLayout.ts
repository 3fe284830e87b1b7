import type { Size } from '../../../lib/geometry';
import type { CardRow, ServerModel, TextLine, TextPart } from './model';

// Text is estimated instead of measured, so that the layout is a pure function of the model. The
// lengths match clusterDiagram.css.

export const LINE_HEIGHT = 1.3;
const PART_GAP = 0.35;
const BADGE_PADDING = 0.7;
const MAX_BADGE_WIDTH = 8;
const CARD_PADDING = 1.1;
/** The server's name with its colour stripe, and the leader's crown. */
const NAME_WIDTH = 2.1;
const CROWN_WIDTH = 1.1;

function getCharacterWidth(character: string): number {
  if (" .,:'ijl".includes(character)) return 0.28;
  if ('frt'.includes(character)) return 0.4;
  if ('mwMW'.includes(character)) return 0.9;
  if (character > '\u00ff') return 1;
  return character >= 'a' ? 0.59 : 0.67;
}

export function getTextWidth(text: string): number {
  let width = 0;
  for (const character of text) width += getCharacterWidth(character);
  return width;
}

const getPartWidth = ({ text, kind }: TextPart): number =>
  kind === 'value'
    ? Math.min(MAX_BADGE_WIDTH, getTextWidth(text) + BADGE_PADDING)
    : getTextWidth(text) * (kind === 'strong' ? 1 : 0.96);

const getLineWidth = (line: TextLine): number =>
  line.reduce((sum, part) => sum + getPartWidth(part) + PART_GAP, -PART_GAP);

export const getLabelSize = (lines: readonly TextLine[]): Size => ({
  width: Math.max(...lines.map(getLineWidth)) + 1.2,
  height: lines.length * LINE_HEIGHT + 0.5,
});

/** How many lines items of these widths take when they wrap. */
export function countLines(widths: readonly number[], available: number): number {
  let lines = 1;
  let used = 0;
  for (const width of widths) {
    if (used > 0 && used + width > available) [lines, used] = [lines + 1, 0];
    used += width + PART_GAP;
  }
  return lines;
}

export interface CardShape extends Size {
  /** The lines below the heading. */
  readonly lines: number;
}

export const createCardShape = (width: number, lines: number): CardShape => ({
  width,
  lines,
  height: (lines + 1) * LINE_HEIGHT + 1,
});

export interface CardContent {
  readonly tags: readonly string[];
  readonly slotLabel: string | null;
  readonly hasCrown: boolean;
  readonly rows: readonly CardRow[];
}

const withoutComma = (text: string): string => text.replace(/,$/, '');

/** Chooses what fits on a card: the heading first, then the rows by priority. */
export function fitCardContent(
  server: ServerModel,
  slotLabel: string | null,
  card: CardShape,
): CardContent {
  const available = card.width - CARD_PADDING;
  const hasCrown = server.isLeader && card.width > 10;
  const countHeadingLines = (texts: readonly string[]) =>
    countLines(
      [
        NAME_WIDTH,
        ...(hasCrown ? [CROWN_WIDTH] : []),
        ...texts.map((text) => getPartWidth({ text })),
      ],
      available,
    );
  // The heading leaves at least one line for a row.
  const fits = (texts: readonly string[]) => countHeadingLines(texts) <= card.lines;
  const tags = fits(server.tags) ? server.tags : server.tags.slice(0, 1).map(withoutComma);
  const slot = slotLabel !== null && fits([...tags, slotLabel]) ? slotLabel : null;
  let linesLeft = card.lines + 1 - countHeadingLines(slot === null ? tags : [...tags, slot]);

  // Only values can be truncated, so a row with any other part wider than the card never fits.
  const countRowLines = (parts: CardRow['parts']) =>
    parts.some((part) => part.kind !== 'value' && getPartWidth(part) > available)
      ? Number.POSITIVE_INFINITY
      : countLines(parts.map(getPartWidth), available);
  const kept = new Map<CardRow, CardRow>();
  for (const row of server.rows.toSorted((a, b) => b.priority - a.priority)) {
    const lines = countRowLines(row.parts);
    if (lines <= linesLeft) {
      kept.set(row, row);
      linesLeft -= lines;
    } else if (kept.size === 0 && linesLeft > 0) {
      // The most important row is shortened rather than left out.
      const data = row.parts.filter(({ kind }) => kind !== 'term');
      const upToValue = data.slice(0, data.findIndex(({ kind }) => kind === 'value') + 1);
      const parts = [data, upToValue, data.slice(0, 1)].find(
        (one) => one.length > 0 && countRowLines(one) <= linesLeft,
      );
      if (!parts) continue;
      kept.set(row, { ...row, parts });
      linesLeft = 0;
    }
  }
  const rows = server.rows.flatMap((row) => kept.get(row) ?? []);
  return { tags, slotLabel: slot, hasCrown, rows };
}
