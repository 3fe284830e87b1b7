import type { Size } from '../../../lib/geometry';
import { countLines, getTextWidth } from '../../textWidth';
import type { CardRow, ServerModel, TextLine, TextPart } from '../types';

// Text is estimated instead of measured, so that the layout is a pure function of the model. The
// lengths match clusterDiagram.css.

export const LINE_HEIGHT = 1.35;
export const PART_GAP = 0.35;
const BADGE_PADDING = 0.7;
const MAX_BADGE_WIDTH = 8;
const CARD_PADDING = 1.3;
/** What a box around rows adds to their width in em, and to their height in lines. */
const BOX_PADDING = 0.8;
export const BOX_LINES = 0.5;
const DOT_WIDTH = 0.68;
/** Has room to say what a tally counts, be it promises or votes. */
export const WIDE_CARD_WIDTH = 15;
/** The server's name, and an icon beside it. */
const NAME_WIDTH = 1.75;
const ICON_WIDTH = 1.1;
const TIMEOUT = 'timeout';

function getPartWidth({ text, kind }: TextPart): number {
  if (kind === 'dots') return text.length * DOT_WIDTH;
  if (kind === 'value') return Math.min(MAX_BADGE_WIDTH, getTextWidth(text) + BADGE_PADDING);
  return getTextWidth(text) * (kind === 'strong' ? 1 : 0.96);
}

const getLineWidth = (line: TextLine): number =>
  line.reduce((sum, part) => sum + getPartWidth(part) + PART_GAP, -PART_GAP);

export const getLabelSize = (lines: readonly TextLine[]): Size => ({
  width: Math.max(...lines.map(getLineWidth)) + 1.2,
  height: lines.length * LINE_HEIGHT + 0.5,
});

/** Breaks a line between its parts, wherever it gets wider than `available`. */
export function wrapLine(line: TextLine, available: number): readonly TextLine[] {
  const lines: TextLine[] = [];
  for (const part of line) {
    const joined = [...(lines.at(-1) ?? []), part];
    if (lines.length > 0 && getLineWidth(joined) <= available) lines[lines.length - 1] = joined;
    else lines.push([part]);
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
  height: (lines + 1) * LINE_HEIGHT + 1.05,
});

/** The lines, to the nearest half below, that a card of this height has under its heading. */
export const getCardLines = (height: number): number =>
  Math.floor((2 * (height - createCardShape(0, 0).height)) / LINE_HEIGHT) / 2;

export interface CardContent {
  readonly tags: readonly string[];
  readonly slotLabel: string | null;
  readonly hasCrown: boolean;
  /** Stands beside the timer's icon if there is room. */
  readonly timerLabel: string | null;
  /** Stands in the heading if there is no line for it. */
  readonly tally: CardRow | null;
  readonly rows: readonly CardRow[];
}

const withoutComma = (text: string): string => text.replace(/,$/, '');

const isTally = ({ parts }: Pick<CardRow, 'parts'>): boolean => parts[0]?.kind === 'dots';

/** Only values can be truncated, so a row with any other part wider than the card never fits. */
const countRowLines = (parts: TextLine, available: number): number =>
  parts.some((part) => part.kind !== 'value' && getPartWidth(part) > available)
    ? Number.POSITIVE_INFINITY
    : countLines(parts.map(getPartWidth), available, PART_GAP);

/** From the longest to the shortest. */
function getShortForms(parts: TextLine): readonly TextLine[] {
  const data = parts.filter(({ kind }) => kind !== 'term');
  const value = data.filter(({ kind }) => kind === 'value');
  const withoutBallot = value.length > 0 ? parts.filter(({ kind }) => kind !== 'strong') : [];
  return [withoutBallot, data, value, data.slice(0, 1)].filter((one) => one.length > 0);
}

/** Chooses what fits on a card: the heading first, then the rows by priority. */
export function fitCardContent(
  server: ServerModel,
  slotLabel: string | null,
  card: CardShape,
): CardContent {
  const available = card.width - CARD_PADDING;
  const hasCrown = server.isLeader && card.width > 10;
  const getHeadingWidths = (texts: readonly string[]) => [
    NAME_WIDTH,
    ...[hasCrown, server.hasTimedOut].filter(Boolean).map(() => ICON_WIDTH),
    ...texts.map((text) => getPartWidth({ text })),
  ];
  const countHeadingLines = (texts: readonly string[]) =>
    countLines(getHeadingWidths(texts), available, PART_GAP);
  // The heading leaves at least one line for a row, and takes none from a box.
  const maxLines = server.rows.some(({ box }) => box) ? 1 : card.lines;
  const fits = (texts: readonly string[]) => countHeadingLines(texts) <= maxLines;
  const tags = fits(server.tags) ? server.tags : server.tags.slice(0, 1).map(withoutComma);
  const slot = slotLabel !== null && fits([...tags, slotLabel]) ? slotLabel : null;
  let linesLeft = card.lines + 1 - countHeadingLines(slot === null ? tags : [...tags, slot]);

  const kept = new Map<CardRow, CardRow>();
  for (const row of server.rows.toSorted((a, b) => b.priority - a.priority)) {
    const title = row.box && server.rows.find(({ box }) => box === row.box);
    if (title && title !== row && !kept.get(title)?.box) continue;
    const width = available - (title ? BOX_PADDING : 0);
    const required = row.parts.filter(({ isOptional }) => !isOptional);
    const lines = countRowLines(required, width);
    const cost = lines + (title === row ? BOX_LINES : 0);
    if (cost <= linesLeft) {
      const fullest = listFullForms(row.parts).find((one) => countRowLines(one, width) === lines);
      kept.set(row, { ...row, parts: fullest ?? required });
      linesLeft -= cost;
    } else if (isTally(row) && countRowLines(required.slice(1), width) <= linesLeft) {
      // On a narrow card, the words fit on a line without their dots.
      kept.set(row, { ...row, parts: required.slice(1) });
      linesLeft -= countRowLines(required.slice(1), width);
    } else if (kept.size === 0) {
      // The most important row is shortened rather than left out.
      const parts = getShortForms(required).find(
        (one) => countRowLines(one, available) <= linesLeft,
      );
      if (!parts) continue;
      const { box: _box, ...unboxed } = row;
      kept.set(row, { ...unboxed, parts });
      linesLeft = 0;
    }
  }
  const rows = server.rows.flatMap((row) => kept.get(row) ?? []);
  const omitted = [...kept.keys()].some(isTally) ? undefined : server.rows.find(isTally);
  const heading = getHeadingWidths(slot === null ? tags : [...tags, slot]);
  const fitsHeading = (...widths: number[]) =>
    countLines([...heading, ...widths], available, PART_GAP) ===
    countLines(heading, available, PART_GAP);
  const parts = [2, 1]
    .map((count) => omitted?.parts.filter(({ isOptional }) => !isOptional).slice(0, count) ?? [])
    .find((one) => fitsHeading(getLineWidth(one)));
  const tally = omitted && parts ? { ...omitted, parts } : null;
  const timerLabel = !tally && fitsHeading(getTextWidth(TIMEOUT)) ? TIMEOUT : null;
  return { tags, slotLabel: slot, hasCrown, timerLabel, tally, rows };
}

/** The whole line, and then the line without each of its optional parts. */
function listFullForms(parts: TextLine): readonly TextLine[] {
  const optional = parts.filter(({ isOptional }) => isOptional);
  return [parts, ...optional.map((omitted) => parts.filter((part) => part !== omitted))];
}

/** The fullest form of a disc's line that fits, if the server has anything to say. */
export function fitDiscLine({ summary }: ServerModel, width: number): ServerModel['summary'] {
  if (!summary) return undefined;
  const required = summary.parts.filter(({ isOptional }) => !isOptional);
  const forms = [
    ...listFullForms(summary.parts),
    required,
    ...(isTally(summary) ? [required.slice(1)] : getShortForms(required)),
  ];
  const parts = forms.find((one) => getLineWidth(one) <= width) ?? (forms.at(-1) as TextLine);
  return { ...summary, parts };
}

export const toPlainText = (lines: readonly TextLine[]): string =>
  lines.map((line) => line.map(({ text }) => text).join(' ')).join('; ');
