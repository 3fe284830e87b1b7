/*
 * Puts columns side by side on the lanes. Each is as wide as its widest text, and every text has a
 * fixed row, so nothing is searched for and nothing can overlap. All lengths are in em.
 *
 *   heading               a=x              no-op
 *   S1   --[0]--(-). . . . . . . . . . . . . . .
 *   S2   --[promised]---->[1]= hole in 0 =>[0]--
 *   footer  unfinished
 *   row     0                              2
 *
 * A mark's word and a stretch's label stand just above their lane, in room that their column takes.
 */

import { least, max, sort, sum } from 'd3-array';
import { type Box, clamp, type Point } from '../../../../lib/geometry';
import { getTextWidth } from '../../../textWidth';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../../layout/geometry';
import { getPhaseRows, TALLY_GAP } from '../../layout/placePhases';
import { DOT_SPACING } from '../../layout/tally';
import type { Label } from '../../types';
import type { Column, ColumnMark, ColumnsModel, Delay, Stretch } from '../types';
import { type Fold, foldColumns, type ShownColumn } from './foldColumns';

export interface ColumnsLayout {
  readonly columns: readonly PlacedColumn[];
  readonly folds: readonly PlacedFold[];
  readonly stretches: readonly Placed<Stretch>[];
  readonly delays: readonly PlacedDelay[];
  /** The line of the value row, and the parts of it in which the value is held. */
  readonly row: (Extent & { readonly y: number; readonly holds: readonly Extent[] }) | null;
  /** The stretches' labels, the value row and the key. */
  readonly texts: readonly PlacedText[];
  /** Where the last column ends. */
  readonly right: number;
}

export interface Extent {
  readonly x1: number;
  readonly x2: number;
}

type Placed<T> = T & Extent;

interface PlacedDelay extends Placed<Delay> {
  readonly y: number;
  readonly detourY: number;
}

export interface PlacedText {
  readonly kind: 'heading' | 'footer' | 'word' | 'stretch' | 'row' | 'key';
  readonly label: Label;
  readonly box: Box;
}

export interface PlacedColumn extends Extent {
  readonly column: Column;
  /** Its axis. */
  readonly x: number;
  readonly marks: readonly PlacedMark[];
  readonly texts: readonly PlacedText[];
  /** The ends of its line. */
  readonly top: number;
  readonly bottom: number;
  /** The middle of its tally's dots. Null if the picture is too low for them. */
  readonly dots: Point | null;
}

export interface PlacedMark {
  readonly mark: ColumnMark;
  readonly box: Box;
}

export interface PlacedFold extends Extent, Fold {
  readonly texts: readonly PlacedText[];
  readonly top: number;
  readonly bottom: number;
  /** What `pannedBy` becomes with a click on it. */
  readonly pannedBy: number;
}

export interface ColumnsRoom {
  readonly width: number;
  /** The columns spread over the plot, with their tallies in the row of a round's. */
  readonly fillsPlot: boolean;
  readonly height: number;
  /** The room left of the plot, where the lanes have their names. */
  readonly nameWidth: number;
  /** The lanes that marks can be on, from top to bottom. */
  readonly servers: readonly number[];
}

const GAP = 0.7;
/** A few columns in a wide plot stand this much further apart. */
const MAX_EXTRA_GAP = 2.8;
/** Columns that fill the plot keep room for so many, which is a race of two with its outcome. */
const USUAL_COLUMNS = 6;
const MARK_HEIGHT = 1.5;
const MARK_PADDING = 0.25;
export const SYMBOL_SIZE = 1.1;
/** The proposer's arrowhead, to the left of its mark. */
export const ARROWHEAD_WIDTH = 0.6;
const FOLD_WIDTH = 5;
/** On a phone a fold has only its count, and columns stand closer together. */
export const NARROW_PLOT = 30;
const NARROW_FOLD_WIDTH = 2;
export const NARROW_GAP = 0.4;
const TEXT_OFFSET = 0.2;
const TRACK_GAP = 0.45;
const ROW_GAP = 0.5;
/** So much room above the first lane holds the clients' requests and well-spaced headings. */
const CLIENTS_ROOM = 8.5;
const ROOMY_HEADING_GAP = 0.8;
/** Most results are shorter than the room that is kept for them, and this centres those. */
const TALLY_INDENT = 0.7;
/** The row of tallies, with the distance that keeps it from being read as part of the last lane. */
export const TALLY_ROOM = 1.4;
/** The room that the headings need above the first lane, and a footer below the last. */
export const HEADING_ROOM = MARK_HEIGHT / 2 + TEXT_OFFSET + 2 * LINE_HEIGHT;
export const FOOTER_ROOM = MARK_HEIGHT / 2 + TEXT_OFFSET + LINE_HEIGHT;

/** The width that all columns take together. */
export const measureColumns = (model: ColumnsModel, gap = GAP): number =>
  sum(getWidths(model, 2, gap)) + (model.earlierCount > 0 ? FOLD_WIDTH + gap : 0);

/** The least width that shows all columns but the minor ones, of which each run takes a fold. */
export function measureWithMinorFolded(model: ColumnsModel): number {
  const { columns, earlierCount } = model;
  const foldWidth = NARROW_FOLD_WIDTH + NARROW_GAP;
  const isFolded = (index: number): boolean =>
    index < 0
      ? earlierCount > 0
      : index < columns.length - 1 && columns[index]?.importance === 'minor';
  const widths = getWidths(model, 2, NARROW_GAP).map((width, index) => {
    if (!isFolded(index)) return width;
    return isFolded(index - 1) ? 0 : foldWidth;
  });
  return sum(widths) + (isFolded(-1) ? foldWidth : 0);
}

function getMarkWidth({ kind, label }: ColumnMark): number {
  if (!label) return SYMBOL_SIZE;
  const padding = kind === 'decided' ? 0 : 2 * MARK_PADDING;
  return Math.max(MARK_HEIGHT, getLabelWidth(label) + padding);
}

/** In a low picture, the heading's first rows share one line. */
function getHeadingRows({ heading }: Column, rowCount: number): readonly Label[] {
  if (heading.length <= rowCount) return heading;
  const joined = heading.length - rowCount + 1;
  return [heading.slice(0, joined).flat(), ...heading.slice(joined)];
}

function getBodyWidth(column: Column, headingRows: number): number {
  const { marks, footer, proposer, minWidth = 0 } = column;
  const getRoom = (mark: ColumnMark): number =>
    Math.max(
      getMarkWidth(mark) + (mark.lane === proposer ? ARROWHEAD_WIDTH : 0),
      mark.word ? getLabelWidth([{ text: mark.word }]) : 0,
    );
  const texts = [...getHeadingRows(column, headingRows), ...(footer ? [footer] : [])];
  return Math.max(minWidth, SYMBOL_SIZE, ...marks.map(getRoom), ...texts.map(getLabelWidth));
}

/** Each width includes the label of a stretch that begins in the column, and the gap after it. */
function getWidths(
  { columns, stretches }: ColumnsModel,
  headingRows: number,
  gap: number,
): number[] {
  return columns.map((column, index) => {
    const body = getBodyWidth(column, headingRows);
    const labelled = stretches.filter(({ from, label }) => from === index && label);
    const reach = max(labelled, (one) => getLabelStart(column) + getStretchLabelWidth(one));
    return body / 2 + Math.max(body / 2, reach ?? 0) + gap;
  });
}

const getStretchLabelWidth = ({ label = '' }: Stretch): number => getLabelWidth([{ text: label }]);

/** From the column's axis to the end of its widest mark. A label above the first lane also clears the heading. */
function getLabelStart({ marks, heading }: Column): number {
  const widest = Math.max(0, ...marks.map(getMarkWidth), ...heading.slice(-1).map(getLabelWidth));
  return widest / 2 + TEXT_OFFSET;
}

/** The fixed heights of a picture's rows. */
interface Rows {
  readonly lanes: LaneLayout;
  readonly markHeight: number;
  readonly firstLane: number;
  readonly lastLane: number;
  readonly headingBottom: number;
  readonly headingCount: number;
  /** The middle of the dots, which stand before the footer if they share its line. */
  readonly tallyY: number | null;
  readonly hasOneTallyLine?: boolean;
  readonly footerTop: number;
}

/** Moves the tallies of phases to where a round of arrows has them, as far as they fit. */
function alignWithRound(model: ColumnsModel, rows: Rows, pitch: number): Rows {
  const round = getPhaseRows(rows.lanes);
  const tallied = model.columns.filter(({ tally }) => tally);
  if (!round || tallied.length === 0) return rows;
  const fitsLine = tallied.every(
    (column) => getDotsWidth(column) + (column.minWidth ?? Infinity) <= pitch,
  );
  if (!fitsLine) return rows;
  const tallyY = round.tallyY + LINE_HEIGHT / 2;
  return { ...rows, tallyY, hasOneTallyLine: true, footerTop: round.tallyY };
}

const getDotsWidth = ({ tally }: Column): number =>
  tally ? tally.size * DOT_SPACING + TALLY_GAP : 0;

function getRows(model: ColumnsModel, lanes: LaneLayout, { servers, height }: ColumnsRoom): Rows {
  const markHeight = Math.min(MARK_HEIGHT, lanes.gap - 0.15);
  const firstLane = lanes.yOf(servers[0] ?? 0);
  const lastLane = lanes.yOf(servers.at(-1) ?? 0);
  const roomAbove = firstLane - markHeight / 2 - TEXT_OFFSET;
  // The headings stand a little further from the marks if that costs them no row.
  const hasClientsRoom = roomAbove >= CLIENTS_ROOM;
  const headingGap = hasClientsRoom
    ? ROOMY_HEADING_GAP
    : Math.min(0.3, (roomAbove + 0.01) % LINE_HEIGHT);
  const headingBottom = roomAbove - headingGap;
  const belowMarks = lastLane + markHeight / 2 + TEXT_OFFSET;
  // The footers and the key matter more than the dots.
  const hasRoomForTallies = belowMarks + TALLY_ROOM + 2 * LINE_HEIGHT <= height + 0.01;
  const hasTallies = hasRoomForTallies && model.columns.some(({ tally }) => tally);
  return {
    lanes,
    markHeight,
    firstLane,
    lastLane,
    headingBottom,
    headingCount: Math.max(1, Math.floor(headingBottom / LINE_HEIGHT + 0.01)),
    tallyY: hasTallies ? belowMarks + TALLY_ROOM - 0.45 : null,
    footerTop: hasTallies ? belowMarks + TALLY_ROOM : belowMarks,
  };
}

/** Null if the model has no column. */
export function layoutColumns(
  model: ColumnsModel,
  lanes: LaneLayout,
  room: ColumnsRoom,
): ColumnsLayout | null {
  if (model.columns.length === 0) return null;
  const ownRows = getRows(model, lanes, room);
  const { folded, foldWidth, gap, widths } = chooseFolding(model, ownRows, room);
  // The last column is shown even if that leaves no room for a fold.
  const last = Math.max(0, model.columns.length - 1 - (model.pannedBy ?? 0));
  const shown = folded.length > 0 ? folded : [{ first: last, last, fold: null }];
  const getWidth = ({ first, fold }: ShownColumn): number =>
    fold ? foldWidth + gap : (widths[first] as number);
  const spare = Math.max(0, room.width - sum(shown, getWidth));
  const reserved = max(model.columns, ({ minWidth }) => minWidth);
  const usualWidth = (reserved ?? FOLD_WIDTH) + gap;
  // Columns that reserve room keep their places, and so cannot be spread as more come in.
  const ownGap = reserved ? 0 : MAX_EXTRA_GAP;
  const fillingGap = room.fillsPlot ? room.width / USUAL_COLUMNS - usualWidth : 0;
  const extraGap = Math.min(Math.max(ownGap, fillingGap), spare / shown.length);
  const rows = room.fillsPlot ? alignWithRound(model, ownRows, usualWidth + extraGap) : ownRows;

  const columns: PlacedColumn[] = [];
  const folds: PlacedFold[] = [];
  const places: Place[] = [];
  let right = 0;
  for (const one of shown) {
    const x1 = right + (gap + extraGap) / 2;
    const x2 = x1 + getWidth(one) - gap;
    right += getWidth(one) + extraGap;
    if (one.fold) {
      const pannedBy = getPannedBy(model, one, shown);
      const hidden = model.columns.slice(Math.max(0, one.first), one.last + 1);
      folds.push({ ...one.fold, ...placeFold(one.fold, hidden, { x1, x2 }, rows), pannedBy });
      places.push({ ...one, x: x2, right });
    } else {
      const placed = placeColumn(model.columns[one.first] as Column, x1, rows);
      columns.push(placed);
      places.push({ ...one, x: placed.x, right });
    }
  }

  const scale = createPositionScale(places, room.width);
  const stretches = model.stretches
    .map((stretch) => ({ ...stretch, ...scale.getExtent(stretch) }))
    .filter(({ x1, x2 }) => x2 > x1);
  const row = placeRow(model, scale, rows, room, right);
  return {
    columns,
    folds,
    stretches,
    delays: placeDelays(
      (model.delays ?? [])
        .filter(({ from, to }) => scale.isInView(from) && scale.isInView(to))
        .map((delay) => ({ ...delay, ...scale.getExtent(delay) })),
      rows,
    ),
    row,
    texts: [
      ...stretches.flatMap((one) =>
        scale.isInView(one.from) ? labelStretch(model, one, rows) : [],
      ),
      ...(row?.texts ?? []),
      ...placeKey(model, rows, room, row !== null),
    ],
    right,
  };
}

interface Folding {
  readonly foldWidth: number;
  readonly gap: number;
  readonly widths: readonly number[];
  readonly folded: readonly ShownColumn[];
}

/** A fold's words and wide gaps are worth less than a column that tells what happened. */
function chooseFolding(model: ColumnsModel, { headingCount }: Rows, room: ColumnsRoom): Folding {
  const { columns } = model;
  const isNarrow = room.width < NARROW_PLOT;
  const bareWidths = getWidths(model, headingCount, 0);
  function foldAt(foldWidth: number, gap: number): Folding {
    const widths = bareWidths.map((bare) => bare + gap);
    const width = room.width + 0.01;
    const space = { widths, foldWidth: foldWidth + gap, width, isNarrow };
    return { foldWidth, gap, widths, folded: foldColumns(model, space) };
  }
  if (isNarrow) return foldAt(NARROW_FOLD_WIDTH, NARROW_GAP);
  const usual = foldAt(model.isAbbreviated ? NARROW_FOLD_WIDTH : FOLD_WIDTH, GAP);
  if (usual.folded.length > 0 && countFolds(usual) === 0) return usual;
  const foldings = [usual, foldAt(NARROW_FOLD_WIDTH, GAP), foldAt(NARROW_FOLD_WIDTH, NARROW_GAP)];
  const count = ({ folded }: Folding, matters: (column: Column) => boolean): number =>
    folded.filter(({ first, fold }) => !fold && matters(columns[first] as Column)).length;
  return sort(
    foldings.filter((one) => one === usual || count(one, () => true) > 0),

    (one) => -count(one, ({ importance }) => importance === 'cited' || importance === 'pointed'),
    (one) => -count(one, ({ importance }) => importance === 'kept'),
    (one) => -count(one, (column) => column === columns.at(-1)),
    (one) =>
      -count(one, ({ importance, line }) => importance !== 'minor' && line?.kind === 'divider'),
    countFolds,
  )[0] as Folding;
}

const countFolds = ({ folded }: Folding): number => folded.filter(({ fold }) => fold).length;

/** Pans by one view, so that the columns next to those in view come in. */
function getPannedBy(
  { columns, pannedBy = 0 }: ColumnsModel,
  { last, fold }: ShownColumn,
  shown: readonly ShownColumn[],
): number {
  const inView = shown.filter((one) => !one.fold).length;
  if (fold?.direction === 1) return Math.max(0, pannedBy - inView);
  // The beginning of the run still fills the view.
  return Math.max(pannedBy + 1, columns.length - Math.max(last + 1, inView));
}

function placeText(kind: PlacedText['kind'], label: Label, x: number, y: number): PlacedText {
  return { kind, label, box: { x, y, width: getLabelWidth(label), height: LINE_HEIGHT } };
}

const centreText = (kind: PlacedText['kind'], label: Label, x: number, y: number): PlacedText =>
  placeText(kind, label, x - getLabelWidth(label) / 2, y);

function placeHeading(heading: readonly Label[], x: number, { headingBottom }: Rows): PlacedText[] {
  return heading.map((label, i) =>
    centreText('heading', label, x, headingBottom - (heading.length - i) * LINE_HEIGHT),
  );
}

function placeColumn(column: Column, x1: number, rows: Rows): PlacedColumn {
  const { lanes, markHeight } = rows;
  const x2 = x1 + getBodyWidth(column, rows.headingCount);
  const x = (x1 + x2) / 2;
  const marks = column.marks.map((mark) => {
    const width = getMarkWidth(mark);
    const height = mark.label ? markHeight : SYMBOL_SIZE;
    return { mark, box: { x: x - width / 2, y: lanes.yOf(mark.lane) - height / 2, width, height } };
  });
  const texts = placeHeading(getHeadingRows(column, rows.headingCount), x, rows);
  for (const { mark, box } of marks)
    if (mark.word) {
      const word: Label = [{ text: mark.word, ...(mark.kind === 'fault' && { tone: 'fault' }) }];
      texts.push(centreText('word', word, x, box.y - LINE_HEIGHT));
    }
  // On one line, the dots keep their place while the footer after them changes.
  const hasDotsBefore = rows.hasOneTallyLine && column.tally !== undefined;
  const dotsWidth = getDotsWidth(column);
  const usualLeft = x - (dotsWidth + (column.minWidth ?? 0)) / 2 + TALLY_INDENT;
  // A long footer would otherwise run into the next column or off the plot.
  const centredLeft = x - (dotsWidth + getLabelWidth(column.footer ?? [])) / 2;
  const tallyLeft = Math.min(usualLeft, centredLeft);
  const dotsX = hasDotsBefore ? tallyLeft + (dotsWidth - TALLY_GAP) / 2 : x;
  if (column.footer)
    texts.push(
      hasDotsBefore
        ? placeText('footer', column.footer, tallyLeft + dotsWidth, rows.footerTop)
        : centreText('footer', column.footer, x, rows.footerTop),
    );
  const dots = rows.tallyY === null ? null : { x: dotsX, y: rows.tallyY };
  const ys = [...column.marks.map(({ lane }) => lane), column.proposer ?? []].flat().map(lanes.yOf);
  const isDivider = column.line?.kind === 'divider';
  const bottom = isDivider ? rows.footerTop : Math.max(rows.headingBottom, ...ys);
  return { column, x, x1, x2, marks, texts, top: rows.headingBottom, bottom, dots };
}

const CHECK: Label = [{ text: '✓', tone: 'strong' }];
const STAR: Label = [{ text: '★', tone: 'chosen' }];

function placeFold(
  fold: Fold,
  hidden: readonly Column[],
  { x1, x2 }: Extent,
  rows: Rows,
): Omit<PlacedFold, keyof Fold | 'pannedBy'> {
  const x = (x1 + x2) / 2;
  const headingBottom = Math.max(rows.headingBottom, 2 * LINE_HEIGHT);
  const isNarrow = x2 - x1 < FOLD_WIDTH - 0.01;
  const brief = [fold.count > 0 ? `+${fold.count}` : '…'];
  const labels = (isNarrow ? brief : fold.rows).map((text) => [{ text }]);
  const texts = placeHeading(labels, x, { ...rows, headingBottom });
  // The later ballots make no sense unless one sees that a value was chosen before them.
  const hidesChoice = hidden.some(({ footer }) => footer?.some(({ tone }) => tone === 'chosen'));
  if (hidesChoice) texts.push(centreText('footer', STAR, x, rows.footerTop));
  // A server whose decision is folded would seem never to have learned it.
  // A bare tick under "1 more ballot" would read as a vote, so it has its column's word where that fits.
  const decisions = new Map<number, Label>();
  for (const { marks, heading } of hidden) {
    const worded = [...CHECK, ...(heading[0] ?? [])];
    const label = getLabelWidth(worded) <= x2 - x1 + GAP ? worded : CHECK;
    for (const { kind, lane } of marks) if (kind === 'learned') decisions.set(lane, label);
  }
  for (const [lane, label] of decisions)
    texts.push(centreText('word', label, x, rows.lanes.yOf(lane) - LINE_HEIGHT / 2));
  return {
    x1,
    x2,
    texts,
    top: headingBottom - 2 * LINE_HEIGHT,
    bottom: rows.footerTop,
  };
}

/** A column or fold in view, with its axis and the middle of the gap after it. */
interface Place extends ShownColumn {
  readonly x: number;
  readonly right: number;
}

interface PositionScale {
  xOf(position: number): number;
  isInView(position: number): boolean;
  getExtent(period: Pick<Stretch, 'from' | 'to'>): Extent;
}

function createPositionScale(places: readonly Place[], stretchEnd: number): PositionScale {
  const find = (position: number): Place | undefined =>
    places.find(({ first, last }) => position >= first && position < last + 1);
  function xOf(position: number): number {
    const place = find(position);
    if (!place) return 0;
    return Number.isInteger(position) || place.fold ? place.x : place.right;
  }
  return {
    xOf,
    isInView: (position) => find(position)?.fold === null,
    getExtent: ({ from, to }) => ({ x1: xOf(from), x2: to === null ? stretchEnd : xOf(to) }),
  };
}

function labelStretch(
  { columns }: ColumnsModel,
  stretch: Placed<Stretch>,
  rows: Rows,
): PlacedText[] {
  const column = columns[stretch.from];
  if (!stretch.label || !column) return [];
  const x = stretch.x1 + getLabelStart(column);
  const y = rows.lanes.yOf(stretch.lane) - 0.1 - LINE_HEIGHT;
  return [placeText('stretch', [{ text: stretch.label, tone: 'fault' }], x, y)];
}

/** An arrow leaves its lane, so that it passes the marks in between. Arrows that overlap take different tracks. */
function placeDelays(delays: readonly Placed<Delay>[], rows: Rows): PlacedDelay[] {
  const placed: PlacedDelay[] = [];
  for (const delay of delays) {
    const y = rows.lanes.yOf(delay.lane);
    const overlapping = placed.filter(({ x1, x2 }) => x1 < delay.x2 && delay.x1 < x2);
    const countUsers = (track: number): number =>
      overlapping.filter(({ detourY }) => Math.abs(detourY - track) < TRACK_GAP / 2).length;
    placed.push({ ...delay, y, detourY: least(listTracks(y, rows), countUsers) ?? y });
  }
  return placed;
}

/** The heights at which an arrow can run beside a lane, the best first. */
function listTracks(y: number, { lanes, firstLane, lastLane }: Rows): number[] {
  const usual = Math.min(lanes.gap / 2, MARK_HEIGHT + 0.2);
  const sides = [...(y > firstLane ? [-1] : []), ...(y < lastLane ? [1] : [])];
  const offsets = [usual, usual + TRACK_GAP, usual - TRACK_GAP];
  return offsets.flatMap((offset) => sides.map((side) => y + side * offset));
}

function placeRow(
  { row }: ColumnsModel,
  scale: PositionScale,
  { footerTop }: Rows,
  { height, nameWidth, width }: ColumnsRoom,
  right: number,
): (NonNullable<ColumnsLayout['row']> & { readonly texts: readonly PlacedText[] }) | null {
  const spareHeight = height - footerTop - 2 * LINE_HEIGHT;
  if (!row || spareHeight < -0.01) return null;
  // The key's line comes first, and then a gap that sets the row apart from the footers.
  const top = footerTop + LINE_HEIGHT + clamp(spareHeight - LINE_HEIGHT, 0, ROW_GAP);
  const name = placeText('row', [{ text: row.name, tone: 'strong' }], -nameWidth, top);
  const texts = [name];
  const getEnd = (): number => max(texts, ({ box }) => box.x + box.width + TEXT_OFFSET) ?? 0;
  const values = row.values.map(({ position, text }) => ({ x: scale.xOf(position), text }));
  const holds = row.holds.map((hold) => ({ ...hold, ...scale.getExtent(hold) }));
  const bars: Extent[] = [];
  values.forEach(({ x, text }, i) => {
    const next = values[i + 1];
    const label: Label = [{ text, tone: 'strong' }];
    const left = Math.max(getEnd(), x - getLabelWidth(label) / 2);
    // Of the values that share a place, as in a fold, the last is the one that holds afterwards.
    const isCrowdedOut = next && left + getLabelWidth(label) > next.x - getTextWidth(next.text) / 2;
    if (isCrowdedOut) return;
    texts.push(placeText('row', label, left, top));
    const end = next ? next.x - getTextWidth(next.text) / 2 - 2 * TEXT_OFFSET : width;
    for (const hold of holds) {
      const x1 = Math.max(getEnd(), hold.x1);
      const x2 = hold.to === null ? end : Math.min(end, hold.x2);
      if (x2 <= x1) continue;
      const reason: Label = [{ text: hold.label ?? '' }];
      const hasRoom = getLabelWidth(reason) <= x2 - x1;
      if (hasRoom) texts.push(placeText('row', reason, x1, top));
      const barStart = hasRoom ? getEnd() : x1;
      if (barStart < Math.min(x2, right)) bars.push({ x1: barStart, x2: Math.min(x2, right) });
    }
  });
  return { x1: -nameWidth, x2: width, y: top + LINE_HEIGHT / 2, holds: bars, texts };
}

/** The key takes the last row if that is free, or else the first. */
function placeKey(
  { key: parts, columns }: ColumnsModel,
  { footerTop, headingCount }: Rows,
  { width, height }: ColumnsRoom,
  hasRow: boolean,
): PlacedText[] {
  const headingRows = Math.max(2, ...columns.map(({ heading }) => heading.length));
  const lastRow = height - LINE_HEIGHT;
  const fitsBelow = lastRow + 0.01 >= footerTop + LINE_HEIGHT * (hasRow ? 2 : 1);
  const fitsAbove = headingCount > headingRows;
  const label = parts
    .map((_, i): Label => [{ text: parts.slice(0, i + 1).join(' · ') }])
    .findLast((one) => getLabelWidth(one) <= width);
  if (!label || !(fitsBelow || fitsAbove)) return [];
  return [placeText('key', label, 0, fitsBelow ? lastRow : 0)];
}
