/*
 * Finds the click targets for the undelivered messages in the timeline of the *Be the network*
 * game. Each such message is either in one box of a visible column, or in one placeholder for
 * collapsed columns.
 */

import type { Box } from '#lib/geometry';
import { getTextWidth } from '../../../diagrams/textWidth.ts';
import type { ColumnLayout } from '../../../diagrams/timeline/layout/layout.ts';
import { getText } from '../../../diagrams/timeline/types/marks.ts';

export interface WaitingBox {
  /**
   * The box's React key. It stays the same when the box switches from a request to its reply, so
   * that the button keeps the focus.
   */
  readonly key: string;
  readonly id: number;
  /**
   * The id of the message by which the timeline identifies this box. It is the request's id, even
   * while the reply is the message that is waiting.
   */
  readonly markId: number | undefined;
  readonly box: Box;
  /** The text in the box that says what a click does. */
  readonly offer: string;
}

export interface WaitingFold {
  readonly key: number;
  readonly ids: readonly number[];
  /** A description of the collapsed columns, such as "2 earlier ballots". */
  readonly title: string;
  readonly box: Box;
  readonly isUpright: boolean;
  readonly hasRoomForTitle: boolean;
  /** The pan offset that brings the collapsed columns into view. */
  readonly pannedBy: number;
}

/**
 * The height, in em, of the ★ at the bottom of collapsed columns in which a value was chosen. Their
 * button leaves this space uncovered.
 */
const STAR_ROOM = 2.4;
/**
 * The minimum width, in em, at which the button on collapsed columns has horizontal text. In a
 * narrower button, the text is rotated to read upwards.
 */
const MIN_WIDTH_FOR_WORDS = 4.5;

export function listWaitingBoxes({ columns }: ColumnLayout): readonly WaitingBox[] {
  return (columns?.columns ?? []).flatMap(({ column, marks }) =>
    marks.flatMap(({ mark: { lane, waiting, message }, box, lines }) => {
      if (!waiting) return [];
      const offer = getText(lines.slice(-1));
      return { key: `${column.key} ${lane}`, id: waiting.id, markId: message?.id, box, offer };
    }),
  );
}

export function listWaitingFolds({ columns, model }: ColumnLayout): readonly WaitingFold[] {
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
