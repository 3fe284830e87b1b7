/* What the layout's passes hand on. Each takes the drawing so far, and returns it with more in it. */

import type { Point, Size } from '#lib/geometry';
import type { ClusterOptions } from '../options.ts';
import type { MessageModel, QuorumModel, TextLine } from '../types.ts';
import { type CenteredBox, getDirection, movePoint, type Path } from './geometry.ts';
import type { Partition } from './partitionLine.ts';
import type { RouteRoom } from './routes.ts';

export interface Drawing extends RouteRoom {
  readonly options: ClusterOptions;
  /** The boxes of the servers, in their order, and then those of the clients. */
  readonly nodes: readonly CenteredBox[];
  /** The box of each server and client, by its id. */
  readonly boxes: ReadonlyMap<number, CenteredBox>;
  /** The cards of a ring of up to three servers, or else none. */
  readonly triangle: readonly CenteredBox[];
  readonly partition: Partition | null;
  /** The outlines around the majorities, in the order of the model. */
  readonly outlines: readonly Path[];
  /** The lines that labels should avoid: the majorities' outlines and the partition's line. */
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
  /** Whether the arrow ends at a partition's line, because the partition has stopped its message. */
  readonly isBlocked: boolean;
  readonly path: Path;
  readonly pill?: Pill;
}

export interface PillForm {
  /** How many of the label's lines have room. The others show on hover or focus. */
  readonly visibleLines: number;
  /** The message's lines, joined or wrapped. */
  readonly lines: readonly TextLine[];
  readonly size: Size;
  readonly cost: number;
}

export interface Pill extends PillForm {
  readonly label: CenteredBox;
  /** The label's position along its arrow, from 0 to 1. */
  readonly rest: number;
  /** The path that the arrow must take for its label to stand here. */
  readonly path: Path;
  /** Whether the label is plain text along its arrow, instead of a filled pill. */
  readonly isPlain?: boolean;
}

export interface PlacedNote {
  readonly kind: 'cut' | 'smaller-side' | 'larger-side' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
  /** The servers that the note counts, where only its place tells them. */
  readonly members?: readonly number[];
  /** Whether a line passes behind the note, which then needs a background. */
  readonly isCrossed?: boolean;
  /** The colour of the majority that the note describes. */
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

/** The arrows of these messages, in the same order. A hidden client's messages have none. */
export const getArrows = (
  { arrows }: Drawing,
  messages: readonly MessageModel[],
): readonly Arrow[] =>
  messages.flatMap((message) => arrows.find((arrow) => arrow.message === message) ?? []);

/** Adds a note to the drawing. Null stands for a note that found no place, and adds nothing. */
export function addNote(drawing: Drawing, note: PlacedNote | null): Drawing {
  if (!note) return drawing;
  return { ...drawing, labels: [...drawing.labels, note.box], notes: [...drawing.notes, note] };
}

/** Gives an arrow its label, and moves it to the path on which the label has found room. */
export function addPill(drawing: Drawing, arrow: Arrow, pill: Pill): Drawing {
  const labelled = { ...arrow, path: pill.path, pill };
  return {
    ...drawing,
    labels: [...drawing.labels, pill.label],
    arrows: drawing.arrows.map((other) => (other === arrow ? labelled : other)),
  };
}
