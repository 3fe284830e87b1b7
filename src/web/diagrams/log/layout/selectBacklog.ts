/*
 * Chooses the columns of a log whose held slots do not fit as cells. The slots that matter stay cells, and
 * those between them are a backlog: a bar that grows with each slot until room ends.
 *
 *        Min 5
 *        5–27              28    29
 *   S1  │[    23 kept    ] [a=5] [b=6]
 *   S3  │[   25 missed   ] [   ] [   ]
 */

import { max, pairs, sort, sum } from 'd3-array';
import { clamp } from '#lib/geometry';
import { getTextWidth } from '../../textWidth';
import {
  BACKLOG_WIDTH,
  getForgottenWidth,
  getLeastCellWidth,
  MIN_LABEL_PADDING,
  NARROW_CELL_WIDTH,
  SPARE_WIDTH,
} from '../sizes';
import type { LogGridModel, LogOutline, RowOutline, Span, Stretch } from '../types';
import type { LogLayout } from './layout';
import { addEmptyColumns, type Columns, type Track, toTrack } from './selectColumns';

/** The width that each slot adds to a bar until room ends, in em. */
const SLOT_WIDTH = 0.4;
/** The width to which a bar's slots add, in em. It fits "missed", "forgotten", or the range of unused slots. */
const BASE_WIDTHS = { held: 3.7, forgotten: 4.9, unused: 2.2 };
/** The share of the log's width that the longest bar keeps, unless an essential cell needs it. */
const BAR_SHARE = 1 / 3;
/** The width of a bar that essential cells have squeezed, in em. */
const SQUEEZED_WIDTH = 0.2;
/** Up to so many slots between two servers' Mins are no backlog, and give way like forgotten ones. */
const USUAL_LAG = 2;
/** A bug may break every slot, and so many of them are enough to show it. */
const MAX_VIOLATIONS = 3;

export const countColumns = ({ first, last }: Span): number => last - first + 1;

/** Cuts a span before each of these columns that lies inside it. */
export function cutSpan({ first, last }: Span, columns: readonly number[]): readonly Span[] {
  const inside = columns.filter((column) => column > first && column <= last);
  return pairs([first, ...sort(new Set(inside)), last + 1], (a, b) => ({ first: a, last: b - 1 }));
}

export const listMinColumns = ({ rows }: LogGridModel): readonly number[] =>
  rows.flatMap(({ boundary }) => boundary?.column ?? []);

const findKind = ({ stretches }: RowOutline, column: number): Stretch['kind'] | undefined =>
  stretches.find(({ last }) => last >= column)?.kind;

/** The first column in view, and the columns that are cells. */
interface Choice {
  readonly start: number;
  readonly cells: readonly number[];
}

/** What the bars are left with, from the least to the most. */
const ROOM = { none: 0, squeezed: 1, share: 2, shareAndSpare: 3, toScale: 4 } as const;

interface Arrangement extends Choice, Columns {
  readonly room: number;
  /** The columns that are a bar on their own. */
  readonly singles: readonly number[];
}

/** @param named the columns that the caption names, the most important first */
export function selectBacklog(
  model: LogGridModel,
  outline: LogOutline,
  layout: LogLayout,
  named: readonly number[],
): Columns {
  const { entryCount, firstHole, violations, recentNoOps, lastChange, rows } = outline;
  const oldest = Math.min(model.forgottenCount ?? 0, entryCount - 1);
  const isUsualLag = (column: number): boolean =>
    column <= oldest + USUAL_LAG && column < entryCount;
  const start = max(listMinColumns(model).filter(isUsualLag)) ?? oldest;
  let best = arrange(model, outline, layout, { start: Math.max(start, oldest), cells: [] });

  /** Takes the choice if it leaves the bars this room. A single slot is a cell if it has the room too. */
  function attempt(choice: Choice, room: number): boolean {
    const plain = arrange(model, outline, layout, choice);
    const cells = [...choice.cells, ...plain.singles];
    const whole = plain.singles.length > 0 && arrange(model, outline, layout, { ...choice, cells });
    if (whole && room > ROOM.squeezed && whole.room >= room) best = whole;
    else if (plain.room >= room && (!whole || room <= ROOM.share)) best = plain;
    else return false;
    return true;
  }
  function addCell(column: number | undefined, room: number): boolean {
    if (column === undefined || best.cells.includes(column)) return true;
    return attempt({ start: Math.min(best.start, column), cells: [...best.cells, column] }, room);
  }
  const isHole = (column: number): boolean => rows.some((row) => findKind(row, column) === 'hole');

  const [subject, ...otherNamed] = named.filter((column) => column < entryCount);
  for (const column of [subject, violations[0], firstHole, entryCount - 1])
    addCell(column, best.cells.length > 0 ? ROOM.squeezed : ROOM.none);
  for (const column of best.singles) addCell(column, ROOM.share);
  for (const column of [
    ...violations.slice(1, MAX_VIOLATIONS),
    ...recentNoOps,
    lastChange,
    ...otherNamed,
  ])
    if (column !== undefined && column >= oldest) addCell(column, ROOM.share);
  if (oldest < best.start) attempt({ ...best, start: oldest }, ROOM.shareAndSpare);

  // A run of holes stays one box.
  const mayAdd = (column: number): boolean =>
    column >= best.start && (best.cells.includes(column) || !isHole(column));
  if (mayAdd(entryCount - 2)) addCell(entryCount - 2, ROOM.shareAndSpare);
  for (let column = entryCount - 2; mayAdd(column) && addCell(column, ROOM.toScale); ) column--;
  return { tracks: best.tracks, cellWidth: best.cellWidth };
}

/** Shares the log's width between the chosen cells and the bars between them. */
function arrange(
  model: LogGridModel,
  { entryCount, rows }: LogOutline,
  layout: LogLayout,
  { start, cells }: Choice,
): Arrangement {
  const { slotsWidth, gap } = layout;
  const end = Math.max(entryCount, ...cells.map((column) => column + 1));
  const spans = cutSpan({ first: start, last: end - 1 }, [...cells, ...cells.map((i) => i + 1)]);
  const isCell = ({ first }: Span): boolean => cells.includes(first);
  // Each Min begins a part, so that its line and its label have room however long the bar is.
  const mins = listMinColumns(model);
  const parts = spans.flatMap((span) => (isCell(span) ? [] : cutSpan(span, mins)));
  // Slots that nobody has used yet are no backlog.
  const countSlots = (part: Span): number => (part.first < entryCount ? countColumns(part) : 0);
  function getBaseWidth({ first }: Span): number {
    if (first >= entryCount) return BASE_WIDTHS.unused;
    const isForgotten = rows.some((row) => findKind(row, first) === 'forgotten');
    return isForgotten ? BASE_WIDTHS.forgotten : BASE_WIDTHS.held;
  }

  const longest = max(parts, countSlots) ?? 0;
  const bases = sum(parts, getBaseWidth);
  const growth = clamp(BAR_SHARE * slotsWidth - BASE_WIDTHS.held, 0, longest * SLOT_WIDTH);
  const shareWidth = bases + growth;
  const free = slotsWidth - (cells.length + parts.length) * gap;
  const usual = Math.min(layout.cellWidth, getLeastCellWidth(model));
  const narrow = Math.min(usual, Math.max(NARROW_CELL_WIDTH, model.valueWidth));
  const narrowest = Math.min(narrow, getForgottenWidth(model));
  // Cells narrow a little for the bars' share, and further only for their least width.
  const leave = (width: number): number => (free - width) / Math.max(1, cells.length);
  const least = clamp(leave(parts.length * BACKLOG_WIDTH), narrowest, narrow);
  const cellWidth = clamp(leave(shareWidth), least, usual);

  const rest = free - cells.length * cellWidth + 0.001;
  const endWidth = getEndWidth(model, { ...layout, cellWidth }, end);
  const barsWidth = Math.max(0, rest - clamp(rest - shareWidth, 0, endWidth));
  const squeezing = Math.min(1, barsWidth / bases);
  const perSlot = clamp((barsWidth - bases) / sum(parts, countSlots) || 0, 0, SLOT_WIDTH);
  function toBacklog(span: Span): Track {
    const own = cutSpan(span, mins).map((part) => ({
      ...part,
      width: squeezing * getBaseWidth(part) + countSlots(part) * perSlot,
    }));
    return { ...span, parts: own, width: sum(own, ({ width }) => width + gap) - gap };
  }
  const tracks = spans.map((one) => (isCell(one) ? toTrack(one.first, cellWidth) : toBacklog(one)));
  const widthsForRoom = [
    parts.length * SQUEEZED_WIDTH,
    cellWidth < narrow ? Infinity : shareWidth,
    shareWidth + endWidth,
    bases + sum(parts, countSlots) * SLOT_WIDTH + endWidth,
  ];
  return {
    start,
    cells,
    tracks: addEmptyColumns(tracks, end, { ...layout, cellWidth }),
    cellWidth,
    room: widthsForRoom.filter((width) => width <= rest).length,
    singles: parts.filter((part) => countColumns(part) === 1).map(({ first }) => first),
  };
}

/** The width after the last column in use: for the column to propose in, and for the highest Min's label. */
function getEndWidth(model: LogGridModel, layout: LogLayout, end: number): number {
  const { cellWidth, gap, spareWidth = SPARE_WIDTH } = layout;
  const forLabel = max(model.rows, ({ boundary }) => {
    if (!boundary) return 0;
    const width = getTextWidth(`${model.boundaryName} ${boundary.slot}`) + MIN_LABEL_PADDING;
    return width - (end - boundary.column) * (cellWidth + gap);
  });
  return Math.max(spareWidth + gap, forLabel ?? 0);
}
