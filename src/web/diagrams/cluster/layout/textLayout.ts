import type { Size } from '#lib/geometry';
import { countLines, getTextWidth } from '../../textWidth.ts';
import type { CardRow, ServerModel, TextLine, TextPart } from '../types.ts';
import { BOX_LINES, toPlainText, withComma } from '../types.ts';
import type { CenteredBox } from './geometry.ts';

// Text is estimated instead of measured, so that the layout is a pure function of the model. The
// lengths match clusterDiagram.css.

export const LINE_HEIGHT = 1.35;
export const PART_GAP = 0.35;
const BADGE_PADDING = 0.7;
const MAX_BADGE_WIDTH = 8;
const CARD_PADDING = 1.3;
/** The width that a frame around some of a card's rows takes, in em. */
const BOX_PADDING = 0.8;
const DOT_WIDTH = 0.74;
/** The width of a server's name on its card. */
const NAME_WIDTH = 1.4;
export const ICON_WIDTH = 1.1;
const TIMEOUT = 'timeout';
/**
 * Extra width after the slot label in a server card's heading, in em. It keeps the next word, such
 * as "leads", from being read as referring to the slot.
 */
const SLOT_GAP = 0.1;

function getPartWidth({ text, kind }: TextPart): number {
  if (kind === 'dots') return text.length * DOT_WIDTH;
  if (kind === 'value') return Math.min(MAX_BADGE_WIDTH, getTextWidth(text) + BADGE_PADDING);
  return getTextWidth(text) * (kind === 'strong' ? 1 : 0.96);
}

export const getLineWidth = (line: TextLine): number =>
  line.reduce((sum, part) => sum + getPartWidth(part) + PART_GAP, -PART_GAP);

export const getLabelSize = (lines: readonly TextLine[]): Size => ({
  width: Math.max(...lines.map(getLineWidth)) + 1.4,
  height: lines.length * LINE_HEIGHT + 0.5,
});

export const getNoteSize = (lines: readonly TextLine[]): Size => ({
  width: Math.max(...lines.map(getLineWidth)) + 0.8,
  height: lines.length * LINE_HEIGHT + 0.2,
});

/** Breaks a line between its parts, wherever it gets wider than `available`. */
export function wrapLine(line: TextLine, available: number): readonly TextLine[] {
  const lines: TextLine[] = [];
  for (const part of line) {
    const joined = [...(lines.at(-1) ?? []), part];
    if (lines.length > 0 && !part.startsLine && getLineWidth(joined) <= available)
      lines[lines.length - 1] = joined;
    else lines.push([part]);
  }
  return lines;
}

export interface CardShape extends Size {
  /** The number of text lines below the card's heading. */
  readonly lines: number;
  /** How much padding the card has, from 0 for the tightest to 1 or more for a spacious one. */
  readonly padding: number;
  /**
   * Whether the card is shortened to the height of the rows that it uses. Its top edge stays in
   * place, so that its rows line up with those of the neighbouring cards.
   */
  readonly isTrimmed?: boolean;
}

export const PADDINGS = [1, 0.75, 0.5, 0.25];
/** The height that full padding adds to a card's heading and to each of its lines. */
const LINE_PADDING = 0.35;

export const createCardShape = (width: number, lines: number, padding = 0): CardShape => ({
  width,
  lines,
  padding,
  height: (lines + 1) * (LINE_HEIGHT + padding * LINE_PADDING) + 1.05,
});

/**
 * The number of lines that a server's card keeps when it is shortened: one for a promise and one
 * for an accepted value.
 */
const CORE_LINES = 2;
/** The height of a server card's footer in addition to its line of text, in em. */
const FOOT_PADDING = 0.28;

/**
 * Shortens a server's card to the lines that it uses, if the card has `isTrimmed`. Its top edge
 * stays in place.
 */
export function trimCard(
  card: CardShape & CenteredBox,
  server: ServerModel,
): CardShape & CenteredBox {
  if (!card.isTrimmed) return card;
  function cut(lines: number, hasFoot: boolean): CenteredBox {
    const shape = createCardShape(card.width, Math.max(CORE_LINES, lines), card.padding);
    const height = shape.height - (hasFoot ? 0 : FOOT_PADDING);
    return { x: card.x, y: card.y + (height - card.height) / 2, width: card.width, height };
  }
  const { usedLines } = fitCardContent(server, null, card);
  return { ...card, ...cut(usedLines, usedLines > CORE_LINES), core: cut(CORE_LINES, false) };
}

/**
 * The number of text lines that fit under the heading of a card of this height, rounded down to a
 * half.
 */
export const getCardLines = (height: number): number =>
  Math.floor((2 * (height - createCardShape(0, 0).height)) / LINE_HEIGHT) / 2;

export interface CardContent {
  readonly tags: readonly string[];
  readonly slotLabel: string | null;
  /**
   * Whether the slot label is placed right after the server's name, instead of at the end of the
   * card's heading.
   */
  readonly isSlotFirst: boolean;
  readonly intent: TextLine | null;
  readonly hasCrown: boolean;
  /** Whether the card's heading has space left for the server icon. */
  readonly hasIcon: boolean;
  /**
   * The word "timeout" as shown beside the timer icon. Null if the server has not timed out, or if
   * the word does not fit.
   */
  readonly timerLabel: string | null;
  /**
   * The count of promises or votes to show in the card's heading, when there is no space for it as
   * a row.
   */
  readonly tally: CardRow | null;
  readonly rows: readonly CardRow[];
  readonly usedLines: number;
}

const withoutComma = (text: string): string => text.replace(/,$/, '');

const isTally = ({ parts }: Pick<CardRow, 'parts'>): boolean => parts[0]?.kind === 'dots';

/**
 * Returns the number of lines that a row of a server's card wraps to. Returns infinity if one of
 * its parts is wider than the card, unless that part is a value, which can be truncated.
 */
const countRowLines = (parts: TextLine, available: number): number =>
  parts.some((part) => part.kind !== 'value' && getPartWidth(part) > available)
    ? Number.POSITIVE_INFINITY
    : countLines(parts.map(getPartWidth), available, PART_GAP);

/** The shortened forms of a card's row, from the longest to the shortest. */
function getShortForms(parts: TextLine): readonly TextLine[] {
  const data = parts.filter(({ kind }) => kind !== 'term');
  const value = data.filter(({ kind }) => kind === 'value');
  const withoutBallot = value.length > 0 ? parts.filter(({ kind }) => kind !== 'strong') : [];
  return [withoutBallot, data, value, data.slice(0, 1)].filter((one) => one.length > 0);
}

/**
 * Chooses the content that fits on a server's card. The heading gets space first, and then the rows
 * in order of priority.
 */
export function fitCardContent(
  server: ServerModel,
  slotLabel: string | null,
  card: CardShape,
): CardContent {
  const available = card.width - CARD_PADDING;
  const isWide = card.width > 10;
  const hasCrown = server.isLeader && isWide;
  // On a narrow card, a list of roles needs the space beside the name.
  const isSlotFirst = isWide || server.tags.length < 2;
  const getHeadingWidths = (texts: readonly string[], slot: string | null = null) => [
    NAME_WIDTH,
    ...(slot !== null && isSlotFirst ? [getPartWidth({ text: slot })] : []),
    ...[hasCrown, server.hasTimedOut].filter(Boolean).map(() => ICON_WIDTH),
    ...texts.map((text) => getPartWidth({ text })),
    ...(slot !== null && !isSlotFirst ? [getPartWidth({ text: slot })] : []),
  ];
  const countHeadingLines = (texts: readonly string[], slot: string | null = null) =>
    countLines(getHeadingWidths(texts, slot), available, PART_GAP);
  // The heading leaves at least one line for a row. It does not wrap at all if the card has framed
  // rows, such as a scout's.
  const maxLines = server.rows.some(({ box }) => box) ? 1 : card.lines;
  const fits = (texts: readonly string[]) => countHeadingLines(texts) <= maxLines;
  const tags = fits(server.tags) ? server.tags : server.tags.slice(0, 1).map(withoutComma);
  const slot =
    slotLabel !== null && countHeadingLines(tags, slotLabel) <= maxLines ? slotLabel : null;
  let linesLeft = card.lines + 1 - countHeadingLines(tags, slot);

  const intents = listIntentForms(server.intent);
  const isPreparing = server.rows.some(({ tone }) => tone === 'phase-1');
  const fitsBesideName = intents.some(
    (one) => countHeadingLines([...tags, toPlainText([one])]) === 1,
  );
  // In phase 1 nothing else shows a proposer's value, so a narrow card's heading takes a second line.
  const mayWrap = !isWide && slotLabel === null && isPreparing && !fitsBesideName && linesLeft > 1;
  const wrappedIntent = mayWrap ? intents.find((one) => getLineWidth(one) <= available) : undefined;
  if (wrappedIntent) linesLeft--;

  const kept = new Map<CardRow, CardRow>();
  for (const row of server.rows.toSorted((a, b) => b.priority - a.priority)) {
    const title = row.box && server.rows.find(({ box }) => box === row.box);
    if (title && title !== row && !kept.get(title)?.box) continue;
    const width = available - (title ? BOX_PADDING : 0);
    const parts = getLineWidth(row.parts) > width ? (row.shortParts ?? row.parts) : row.parts;
    const required = getRequired(parts);
    const lines = countRowLines(required, width);
    const cost = lines + (title === row ? BOX_LINES : 0);
    if (cost <= linesLeft) {
      const fullest = countRowLines(parts, width) === lines ? parts : required;
      kept.set(row, { ...row, parts: fullest });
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
  const heading = getHeadingWidths(tags, slot);
  const fitsHeading = (...widths: number[]): boolean =>
    countLines([...heading, ...widths], available, PART_GAP) ===
    countLines(heading, available, PART_GAP);
  /**
   * Reserves `width` in the card's heading if that does not make the heading wrap onto another
   * line. Returns whether it did.
   */
  function addToHeading(width: number): boolean {
    const fits = fitsHeading(width);
    if (fits) heading.push(width);
    return fits;
  }
  const addFirstOf = (forms: readonly TextLine[]): TextLine | null =>
    forms.find((one) => addToHeading(getLineWidth(one))) ?? null;

  if (slot !== null) addToHeading(SLOT_GAP);
  const leastIntent = wrappedIntent ? [] : intents.slice(-1).map(getLineWidth);
  const isTimerLast = tags.length === 0 && intents.length === 0;
  // The word is closer to its icon than other parts are, which leaves space for the comma.
  const timeout = isTimerLast ? TIMEOUT : `${TIMEOUT},`;
  const hasTimerRoom = !omitted && fitsHeading(getTextWidth(TIMEOUT), ...leastIntent);
  const timerLabel =
    server.hasTimedOut && hasTimerRoom && addToHeading(getTextWidth(TIMEOUT)) ? timeout : null;
  // Shortened cards line up their rows and their names, so the icon takes priority over optional
  // words.
  const keepsIcon = (one: TextLine): boolean =>
    !card.isTrimmed || fitsHeading(getLineWidth(one), ICON_WIDTH);
  const intent = wrappedIntent ?? addFirstOf(intents.filter((one, i) => i > 0 || keepsIcon(one)));
  const parts =
    omitted && addFirstOf([omitted.shortParts ?? omitted.parts, omitted.parts.slice(0, 1)]);
  const tally = omitted && parts ? { ...omitted, parts } : null;
  const hasIcon = !hasCrown && isWide && addToHeading(ICON_WIDTH);
  const usedLines = card.lines - linesLeft;
  return {
    tags: intent ? withComma(tags) : tags,
    slotLabel: slot,
    isSlotFirst,
    intent,
    hasCrown,
    hasIcon,
    timerLabel,
    tally,
    rows,
    usedLines,
  };
}

const getRequired = (parts: TextLine): TextLine => parts.filter(({ isOptional }) => !isOptional);

/**
 * Returns the ways to write what a proposer is trying to do, such as "adopts a=x", longest first.
 * The last form is plain text, without a coloured value badge.
 */
function listIntentForms(intent: TextLine | undefined): readonly TextLine[] {
  if (!intent) return [];
  const required = getRequired(intent);
  return [intent, required, [{ text: toPlainText([required]) }]];
}

/**
 * Returns a row of server text in the most detailed form that fits on one line of this width, or in
 * its shortest form if none fits.
 */
export function fitRow(row: CardRow, width: number): CardRow {
  const required = getRequired(row.shortParts ?? row.parts);
  const forms = [
    row.parts,
    required,
    ...(isTally(row) ? [required.slice(1)] : []),
    ...getShortForms(required),
  ];
  const parts = forms.find((one) => getLineWidth(one) <= width) ?? (forms.at(-1) as TextLine);
  return { ...row, parts };
}
