/* What the layout's passes hand on. Each takes the drawing so far, and returns it with more in it. */

import type { Point, Size } from '#lib/geometry';
import type { ClusterOptions } from '../options';
import type { MessageModel, QuorumModel, TextLine } from '../types';
import { type CenteredBox, getDirection, movePoint, type Path } from './geometry';
import type { Partition } from './partitionLine';
import type { RouteRoom } from './routes';

export interface Drawing extends RouteRoom {
  readonly options: ClusterOptions;
  /** The boxes of the servers, in their order, and then those of the clients. */
  readonly nodes: readonly CenteredBox[];
  /** The same boxes, by the id of a server or client. */
  readonly boxes: ReadonlyMap<number, CenteredBox>;
  /** The cards of a ring of up to three servers, or else none. */
  readonly triangle: readonly CenteredBox[];
  readonly partition: Partition | null;
  /** The edges of the majorities, in the order of the model. */
  readonly outlines: readonly Path[];
  /** The outlines and the partition's line. */
  readonly edges: readonly Path[];
  /** The room that each text takes, including the notes and pills. */
  readonly labels: readonly CenteredBox[];
  readonly notes: readonly PlacedNote[];
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  readonly message: MessageModel;
  /** The sender's and the receiver's boxes. */
  readonly ends: readonly [CenteredBox, CenteredBox];
  readonly preferredSide: number;
  /** It ends at a partition's line. Beyond it, it would seem to have got through. */
  readonly isBlocked: boolean;
  readonly path: Path;
  readonly pill?: Pill;
}

export interface PillForm {
  /** The lines that have room. The others show on hover or focus. */
  readonly visibleLines: number;
  /** The message's lines, joined or wrapped. */
  readonly lines: readonly TextLine[];
  readonly size: Size;
  readonly cost: number;
}

export interface Pill extends PillForm {
  readonly label: CenteredBox;
  /** The pill's position along the path, from 0 to 1. */
  readonly rest: number;
  /** The route that its arrow has to take. */
  readonly path: Path;
  /** It is plain text along its arrow. */
  readonly isPlain?: boolean;
}

export interface PlacedNote {
  readonly kind: 'cut' | 'smaller-side' | 'larger-side' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
  /** A line passes behind it, so it needs a ground of its own. */
  readonly isCrossed?: boolean;
  /** The colour of its quorum. */
  readonly styleIndex?: QuorumModel['styleIndex'];
}

export const ARROWHEAD_LENGTH = 0.75;

/** The room that an arrow's head or cross takes. */
export function getHeadBox({ path, isBlocked }: Pick<Arrow, 'path' | 'isBlocked'>): CenteredBox {
  const tip = path.at(-1) as Point;
  const backwards = getDirection(tip, path.at(-2) as Point);
  const { x, y } = movePoint(tip, backwards, isBlocked ? 0 : ARROWHEAD_LENGTH / 2);
  return { x, y, width: ARROWHEAD_LENGTH + 0.25, height: ARROWHEAD_LENGTH + 0.25 };
}

export const getBoxes = (
  { boxes }: Pick<Drawing, 'boxes'>,
  ids: readonly number[],
): readonly CenteredBox[] => ids.flatMap((id) => boxes.get(id) ?? []);

/** In the order of the messages. One to or from a hidden client has no arrow. */
export const getArrows = (
  { arrows }: Drawing,
  messages: readonly MessageModel[],
): readonly Arrow[] =>
  messages.flatMap((message) => arrows.find((arrow) => arrow.message === message) ?? []);

/** @param note null if it has found no place */
export function addNote(drawing: Drawing, note: PlacedNote | null): Drawing {
  if (!note) return drawing;
  return { ...drawing, labels: [...drawing.labels, note.box], notes: [...drawing.notes, note] };
}

/** The arrow moves to the route on which its pill has found room. */
export function addPill(drawing: Drawing, arrow: Arrow, pill: Pill): Drawing {
  const labelled = { ...arrow, path: pill.path, pill };
  return {
    ...drawing,
    labels: [...drawing.labels, pill.label],
    arrows: drawing.arrows.map((other) => (other === arrow ? labelled : other)),
  };
}
