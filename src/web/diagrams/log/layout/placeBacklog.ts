/* Places and words what stands in a backlog's column: its range, and each server's boxes. */

import { bisectLeft, bisectRight, greatest, rollups, sum } from 'd3-array';
import { getTextWidth } from '../../textWidth';
import type { LogGridModel, LogOutline, Span, Stretch } from '../types';
import type { LabelSource } from './placeLabels';
import { countColumns, cutSpan, listMinColumns } from './selectBacklog';
import { isBacklog, type Track } from './selectColumns';

/** A span of columns, in em from the middle of the gap before its backlog. */
export interface PlacedSpan extends Span {
  readonly left: number;
  readonly width: number;
}

export interface PlacedBox extends PlacedSpan, Stretch {
  /** Its count, in the fullest wording that fits. It may have a line break. */
  readonly text: string;
}

/** One server's slots in a backlog. */
export interface PlacedBacklog {
  readonly boxes: readonly PlacedBox[];
  readonly noOps: readonly PlacedSpan[];
  readonly accessibleName: string;
}

/** In em. */
const TEXT_PADDING = 0.3;
/** Marks that lie closer together, in em, cannot be told apart. */
const RESOLUTION = 0.2;

const pickFitting = (wordings: readonly string[], width: number): string =>
  wordings.find((text) =>
    text.split('\n').every((line) => getTextWidth(line) + TEXT_PADDING <= width),
  ) ?? '';

function placeSpan({ scale, layout }: LabelSource, track: Track, span: Span): PlacedSpan {
  const [from, to] = [scale.getEdge(span.first), scale.getEdge(span.last + 1)];
  const inset = Math.min(layout.gap / 2, (to - from) / 6);
  const left = from - scale.getEdge(track.first) + inset;
  return { ...span, left, width: to - from - 2 * inset };
}

/** Keeps one of the narrow spans at each place, so that their number does not grow with the log. */
function thinOut<T extends PlacedSpan>(spans: readonly T[]): readonly T[] {
  const getPlace = (span?: T): number => Math.floor((span?.left ?? -1) / RESOLUTION);
  return spans.filter((one, i) => one.width > RESOLUTION || getPlace(one) > getPlace(spans[i - 1]));
}

const getSlot = ({ outline }: LogGridModel, column: number): number =>
  column + (outline?.firstSlot ?? 0);

/** For example, "slots 5 to 27". */
export function nameSlots(model: LogGridModel, { first, last }: Span): string {
  const [from, to] = [getSlot(model, first), getSlot(model, last)];
  return from === to ? `${model.slotTerm} ${from}` : `${model.slotTerm}s ${from} to ${to}`;
}

/** The ranges above a backlog. Each server's Min begins another one. */
export function placeRanges(
  source: LabelSource,
  track: Track,
): readonly (PlacedSpan & { readonly text: string })[] {
  const { model } = source;
  return cutSpan(track, listMinColumns(model)).map((span) => {
    const [from, to] = [getSlot(model, span.first), getSlot(model, span.last)];
    const placed = placeSpan(source, track, span);
    const wordings = from === to ? [`${from}`] : [`${from}–${to}`, `${from}–`];
    return { ...placed, text: pickFitting(wordings, placed.width + TEXT_PADDING) };
  });
}

function formatCount({ words }: LogOutline, kind: Stretch['kind'], count: number): string {
  const hole = count > 1 ? 'holes' : 'hole';
  return `${count} ${{ ...words, hole, decided: 'kept', empty: 'empty' }[kind]}`;
}

/** What each server has in each backlog, by row and then by column in view. */
export function placeBacklogs(
  source: LabelSource,
): readonly (readonly (PlacedBacklog | undefined)[])[] {
  const { model, layout, tracks } = source;
  const { outline } = model;
  if (!outline || !tracks.some(isBacklog)) return [];
  const chosen = outline.listChosen();
  const countChosen = ({ first, last }: Span): number =>
    bisectRight(chosen, last) - bisectLeft(chosen, first);

  return outline.rows.map(({ stretches, noOps, learns }, row) => {
    const { name, boundary } = model.rows[row] ?? {};
    function listBoxes(track: Track): readonly (PlacedSpan & Stretch)[] {
      const inside = stretches.filter((one) => one.last >= track.first && one.first <= track.last);
      // A replica of PMMC keeps its decisions behind the line, which must not cross a box.
      return inside.flatMap(({ kind, first, last }) =>
        cutSpan(
          { first: Math.max(first, track.first), last: Math.min(last, track.last) },
          boundary ? [boundary.column] : [],
        ).map((span) => ({ ...placeSpan(source, track, span), kind })),
      );
    }
    const boxes = tracks.map((track) => (isBacklog(track) ? listBoxes(track) : []));
    // The count of all that a server lacks stands once. Beside a wider box of holes, it would seem to add to them.
    const lacking = stretches.filter(({ kind }) => kind !== 'decided' && kind !== 'forgotten');
    const gaps = boxes
      .flat()
      .filter((box) => box.kind === 'hole' || (box.kind === 'empty' && countChosen(box) > 0));
    const widestGap = learns ? greatest(gaps, ({ width }) => width) : undefined;
    const missed = `${sum(lacking, countChosen)} missed`;
    const saysMissed = (box: Stretch): boolean => box === widestGap && box.kind === 'empty';

    function word(box: PlacedSpan & Stretch): PlacedBox {
      if (box.kind === 'empty' && !saysMissed(box)) return { ...box, text: '' };
      const count = countColumns(box);
      const text = saysMissed(box) ? missed : formatCount(outline as LogOutline, box.kind, count);
      const onTwoLines = layout.cellLines > 1 ? [text.replace(' ', '\n')] : [];
      // A box's look says what it counts, unless it is empty.
      const bare = saysMissed(box) || count === 1 ? [] : [String(count)];
      return { ...box, text: pickFitting([text, ...onTwoLines, ...bare], box.width) };
    }
    return tracks.map((track, i) => {
      const own = boxes[i] ?? [];
      if (!isBacklog(track)) return undefined;
      const counts = rollups(
        own,
        (alike) => sum(alike, countColumns),
        ({ kind }) => kind,
      ).map(([kind, count]) => formatCount(outline, kind, count));
      const total = own.some(saysMissed) ? `; ${missed} in all` : '';
      const marks = noOps
        .filter((column) => column >= track.first && column <= track.last)
        .map((column) => placeSpan(source, track, { first: column, last: column }));
      return {
        boxes: thinOut(own).map(word),
        noOps: thinOut(marks),
        accessibleName: `${name}, ${nameSlots(model, track)}: ${counts.join(', ')}${total}`,
      };
    });
  });
}
