/* Where the waiting messages of a picture can be clicked. Each is in one box or in one fold. */

import type { Box } from '#lib/geometry';
import { getTextWidth } from '../../../diagrams/textWidth.ts';
import type { TimelineLayout } from '../../../diagrams/timeline/layout/layout.ts';
import { getText } from '../../../diagrams/timeline/types/marks.ts';

export interface WaitingBox {
  /** A request's box keeps it when it offers the reply, and so keeps the focus. */
  readonly key: string;
  readonly id: number;
  /** The message by which the timeline knows the box, which is the request also while its reply waits. */
  readonly markId: number | undefined;
  readonly box: Box;
  /** The words with which the box offers the click. */
  readonly offer: string;
}

export interface WaitingFold {
  readonly key: number;
  readonly ids: readonly number[];
  /** What the fold hides, as in "2 earlier ballots". */
  readonly title: string;
  readonly box: Box;
  readonly isUpright: boolean;
  readonly hasRoomForTitle: boolean;
  /** The panning that brings its columns into view. */
  readonly pannedBy: number;
}

/** In em. A fold that hides a choice has a star at its foot, which the button leaves free. */
const STAR_ROOM = 2.4;
/** In em. In a narrower fold, the words read upwards. */
const MIN_WIDTH_FOR_WORDS = 4.5;

export function listWaitingBoxes({ columns }: TimelineLayout): readonly WaitingBox[] {
  return (columns?.columns ?? []).flatMap(({ column, marks }) =>
    marks.flatMap(({ mark: { lane, waiting, message }, box, lines }) => {
      if (!waiting) return [];
      const offer = getText(lines.slice(-1));
      return { key: `${column.key} ${lane}`, id: waiting.id, markId: message?.id, box, offer };
    }),
  );
}

export function listWaitingFolds({ columns, model }: TimelineLayout): readonly WaitingFold[] {
  return (columns?.folds ?? []).flatMap((fold): WaitingFold | [] => {
    const { first, last, x1, x2, top, bottom, rows, pannedBy } = fold;
    const hidden = model.columns?.columns.slice(Math.max(0, first), last + 1) ?? [];
    const ids = hidden.flatMap(({ marks }) => marks.flatMap(({ waiting }) => waiting?.id ?? []));
    if (ids.length === 0) return [];
    const hidesChoice = hidden.some(({ isChoice }) => isChoice);
    const width = x2 - x1;
    const height = bottom - top - (hidesChoice ? STAR_ROOM : 0);
    const title = rows.join(' ');
    const isUpright = width < MIN_WIDTH_FOR_WORDS;
    const hasRoomForTitle =
      !isUpright || getTextWidth(`${ids.length} waiting ${title}`) + 2 < height;
    const box = { x: x1, y: top, width, height };
    return { key: first, ids, title, box, isUpright, hasRoomForTitle, pannedBy };
  });
}
