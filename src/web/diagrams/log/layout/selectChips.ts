/*
 * Chooses the columns of a running log whose held slots do not fit as cells. The slots that matter
 * most stay cells. The others are chips, which narrow until all of them fit.
 *
 *          0    5    10   15   20     24
 *   S1  ▒▒▌▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮▮ [b=6]
 *   S3  ▒▒▌▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯▯ [   ]
 */

import { pairs, sort, sum } from 'd3-array';
import { clamp } from '#lib/geometry';
import { getLeastCellWidth, NARROW_CELL_WIDTH } from '../sizes.ts';
import type { LogGridModel, LogOutline, Span } from '../types.ts';
import type { LogLayout } from './layout.ts';
import { hasRoomForMins, listEndRooms, measureMinLabels } from './placeMarks.ts';
import {
  addEmptyColumns,
  type Columns,
  countColumns,
  getSpareRoom,
  getUsedWidth,
  type Track,
  toTrack,
} from './selectColumns.ts';

/** The width of a chip with its gap, in em: while none has to narrow, at most, and in the stub. */
const PITCH = { full: 1.1, most: 1.65, stub: 0.6 };
/** The number of chips in the stub, which stands for the slots that every server has forgotten. */
const STUB_COUNT = 3;
/** The least width of a strip with its gap, in em, so that it can be seen between two cells. */
const LEAST_STRIP_WIDTH = 0.6;
/** The share of the width that the chips keep from all cells but the most important. */
const CHIP_SHARE = 0.25;
/** The width that the chips keep from the empty last column, in em. */
const WIDTH_BEFORE_SPARE = 9;
const ROUNDING = 0.001;

export interface ChipOptions {
  /** The columns that the user has opened or the caption names, the most important first. */
  readonly named: readonly number[];
  readonly showsWholeLog: boolean;
}

/** The columns that should be cells, the most important first. */
const listWanted = (outline: LogOutline, named: readonly number[]): readonly number[] =>
  [
    ...named,
    outline.violation,
    outline.firstHole,
    outline.entryCount - 1,
    outline.lastChange,
  ].filter((column) => column !== undefined);

export const toStrip = (span: Span, widthWithGap: number, gap: number): Track => ({
  ...span,
  width: Math.max(0, widthWithGap - gap),
  isStrip: true,
});

/** Divides a width among the columns of a span. The wanted ones become cells while the chips keep their share. */
function divideSpan(
  span: Span,
  width: number,
  wanted: readonly number[],
  { gap, cellWidth }: Pick<LogLayout, 'gap' | 'cellWidth'>,
): readonly Track[] {
  const cells = new Set<number>();
  function addCell(column: number, chipLimit: number): boolean {
    const count = cells.size + 1;
    const chipWidth = Math.min(chipLimit, (countColumns(span) - count) * PITCH.full);
    const fits = count * (cellWidth + gap) + chipWidth <= width;
    if (fits && column >= span.first && column <= span.last) cells.add(column);
    return cells.has(column);
  }
  for (const column of wanted) {
    const forStrips = (cells.size + 2) * LEAST_STRIP_WIDTH;
    // A hole or a violation may stand beside the caption's slot even in the narrowest log.
    const isEssential = cells.size < (column < span.last ? 2 : 1);
    addCell(column, Math.max(forStrips, isEssential ? 0 : CHIP_SHARE * width));
  }
  let newest = span.last;
  while (addCell(newest, Infinity)) newest--;

  const cuts = new Set([span.first, span.last + 1, ...[...cells].flatMap((one) => [one, one + 1])]);
  const parts = pairs(sort(cuts), (first, next) => ({ first, last: next - 1 }));
  const strips = parts.filter(({ first }) => !cells.has(first));
  let widthLeft = width - cells.size * (cellWidth + gap);
  let chipsLeft = sum(strips, countColumns);
  const widths = new Map<Span, number>();
  // A short strip may need more than its share, which the longer ones then make up for.
  for (const strip of sort(strips, countColumns)) {
    const pitch = Math.min(PITCH.most, widthLeft / chipsLeft);
    const stripWidth = Math.max(
      Math.min(LEAST_STRIP_WIDTH, widthLeft),
      countColumns(strip) * pitch,
    );
    widths.set(strip, stripWidth);
    widthLeft -= stripWidth;
    chipsLeft -= countColumns(strip);
  }
  return parts.map((part) => {
    const stripWidth = widths.get(part);
    return stripWidth ? toStrip(part, stripWidth, gap) : toTrack(part.first, cellWidth);
  });
}

/** Every held slot as a cell or a chip, after a stub for the forgotten ones or after all of them. */
export function selectChips(
  model: LogGridModel,
  outline: LogOutline,
  layout: LogLayout,
  { named, showsWholeLog }: ChipOptions,
): Columns {
  const { columnCount, forgottenCount = 0 } = model;
  const { gap, slotsWidth } = layout;
  const held = { first: showsWholeLog ? 0 : forgottenCount, last: columnCount - 1 };
  const stub = { first: Math.max(0, held.first - STUB_COUNT), last: held.first - 1 };
  const stubWidth = countColumns(stub) * PITCH.stub;
  const wanted = listWanted(outline, named);

  const usualWidth = Math.min(layout.cellWidth, getLeastCellWidth(model));
  const wantedCount = new Set(wanted.filter((column) => column >= held.first)).size;
  const chipWidth = Math.min(WIDTH_BEFORE_SPARE, (countColumns(held) - wantedCount) * PITCH.full);
  const freeWidth = slotsWidth - stubWidth - wantedCount * (usualWidth + gap) - chipWidth;
  const hasSpare = freeWidth >= getSpareRoom(layout);
  const room = {
    ...layout,
    cellWidth: freeWidth < 0 ? Math.min(usualWidth, NARROW_CELL_WIDTH) : usualWidth,
  };

  const listTracks = (endRoom: number): readonly Track[] => [
    ...(stubWidth > 0 ? [toStrip(stub, stubWidth, gap)] : []),
    ...divideSpan(held, slotsWidth - stubWidth - endRoom, wanted, room),
  ];
  const endRoom = Math.max(getSpareRoom(layout), ...listEndRooms(model, room));
  // The empty column takes no room from the wanted cells.
  const usual = listTracks(hasSpare ? Math.min(freeWidth - ROUNDING, endRoom) : 0);
  const tracks = hasRoomForMins(model, room, usual)
    ? usual
    : listTracks(measureMinLabels(model, room));
  return { tracks: addEmptyColumns(tracks, columnCount, room), cellWidth: room.cellWidth };
}

/** The columns in view with one chip widened to a cell. That cell covers the chip's place, and so stays under the pointer. */
export function openChip(
  column: number,
  { tracks, cellWidth }: Columns,
  { columnCount, outline }: LogGridModel,
  layout: LogLayout,
): Columns {
  const { gap } = layout;
  const room = { ...layout, cellWidth };
  const strip = tracks.find(({ last }) => last >= column);
  if (!strip?.isStrip || !outline) return { tracks, cellWidth };
  const pitch = (strip.width + gap) / countColumns(strip);
  const widthBefore = (column - strip.first) * pitch;
  const earlier = tracks.filter(({ last }) => last < column);
  const stripLeft = getUsedWidth(earlier, room);
  const centred =
    stripLeft + widthBefore - clamp((widthBefore - gap) / 2, 0, (cellWidth - pitch) / 2);
  const roomAfter = column < columnCount - 1 ? gap : 0;
  const left = Math.min(centred, layout.slotsWidth - cellWidth - gap - roomAfter);
  const chipsBefore = { first: strip.first, last: column - 1 };
  function listBefore(): readonly Track[] {
    const first = tracks[0]?.first ?? 0;
    if (column > chipsBefore.first && left >= stripLeft + gap)
      return [...earlier, toStrip(chipsBefore, left - stripLeft, gap)];
    // Near the log's end, the cell may need the room of earlier columns.
    return left < centred && column > first
      ? [toStrip({ first, last: column - 1 }, left, gap)]
      : earlier;
  }
  const opened = [...listBefore(), toTrack(column, cellWidth)];
  const rest = { first: column + 1, last: columnCount - 1 };
  const widthAfter = layout.slotsWidth - getUsedWidth(opened, room);
  const all = [...opened, ...divideSpan(rest, widthAfter, listWanted(outline, []), room)];
  return { tracks: addEmptyColumns(all, columnCount, room), cellWidth };
}
