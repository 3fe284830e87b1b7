/*
 * Defines `Drawing`, the partial layout of the cluster diagram. Each layout pass takes the drawing
 * so far, and returns a new one with more elements in it.
 */

import type { Point, Size } from '#lib/geometry';
import type { ClusterOptions } from '../options.ts';
import type { MessageModel, QuorumModel, TextLine } from '../types.ts';
import { type CenteredBox, getDirection, movePoint, type Path } from './geometry.ts';
import type { Partition } from './partitionLine.ts';
import type { RouteRoom } from './routes.ts';

export interface Drawing extends RouteRoom {
  readonly options: ClusterOptions;
  /** The boxes of all the servers, in the model's order, followed by the boxes of the clients. */
  readonly nodes: readonly CenteredBox[];
  /** The box of each server and client, by its id. */
  readonly boxes: ReadonlyMap<number, CenteredBox>;
  /** The servers' boxes if the servers form a ring of at most three. Empty in any other layout. */
  readonly triangle: readonly CenteredBox[];
  readonly partition: Partition | null;
  /** The outline around the servers of each majority, in the order of `ClusterModel.quorums`. */
  readonly outlines: readonly Path[];
  /**
   * The lines that labels should avoid: the outlines around majorities, and the line between the
   * two sides of a network partition.
   */
  readonly edges: readonly Path[];
  /**
   * The boxes of all the text placed so far, including message labels and annotations such as "cut
   * off: 2 of 5".
   */
  readonly labels: readonly CenteredBox[];
  readonly notes: readonly PlacedNote[];
  readonly arrows: readonly Arrow[];
}

export interface Arrow {
  readonly message: MessageModel;
  /** The sender's and the receiver's boxes. */
  readonly ends: readonly [CenteredBox, CenteredBox];
  readonly preferredSide: number;
  /**
   * Whether a network partition stopped the message. Its arrow then ends at the line between the
   * partition's two sides.
   */
  readonly isBlocked: boolean;
  readonly path: Path;
  readonly pill?: Pill;
}

export interface PillForm {
  /**
   * How many of the label's lines are always shown. The remaining lines appear on hover or focus.
   */
  readonly visibleLines: number;
  /** The lines of the message's label, after they have been joined or wrapped to fit. */
  readonly lines: readonly TextLine[];
  readonly size: Size;
  readonly cost: number;
}

export interface Pill extends PillForm {
  readonly label: CenteredBox;
  /** The label's position along its arrow, from 0 to 1. */
  readonly rest: number;
  /** The path that the message's arrow must take for this placement of its label. */
  readonly path: Path;
  /**
   * Whether the label is drawn as plain text above its arrow, instead of on a filled, rounded
   * background.
   */
  readonly isPlain?: boolean;
}

export interface PlacedNote {
  readonly kind: 'cut' | 'smaller-side' | 'larger-side' | 'quorum' | 'chosen';
  readonly lines: readonly TextLine[];
  readonly box: CenteredBox;
  /**
   * The indexes of the servers that this annotation counts. Set for an annotation such as "cut off:
   * 2 of 5", whose text does not name them.
   */
  readonly members?: readonly number[];
  /**
   * Whether a line passes behind this annotation's text, which then needs a background to stay
   * readable.
   */
  readonly isCrossed?: boolean;
  /** The colour of the majority that this annotation describes. */
  readonly styleIndex?: QuorumModel['styleIndex'];
}

export const ARROWHEAD_LENGTH = 0.75;

/**
 * Returns the box that an arrow's head occupies. For a message that a partition stopped, it is the
 * box of the cross at the arrow's end.
 */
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

/**
 * Returns the arrows of these messages, in the same order. Messages to or from a hidden client have
 * no arrow and are skipped.
 */
export const getArrows = (
  { arrows }: Drawing,
  messages: readonly MessageModel[],
): readonly Arrow[] =>
  messages.flatMap((message) => arrows.find((arrow) => arrow.message === message) ?? []);

/**
 * Returns the drawing with a text annotation added. If `note` is null, because no place was found
 * for it, the drawing is returned unchanged.
 */
export function addNote(drawing: Drawing, note: PlacedNote | null): Drawing {
  if (!note) return drawing;
  return { ...drawing, labels: [...drawing.labels, note.box], notes: [...drawing.notes, note] };
}

/**
 * Returns the drawing with a label added to one message's arrow. The arrow is rerouted to
 * `pill.path`, the path on which the label fits.
 */
export function addPill(drawing: Drawing, arrow: Arrow, pill: Pill): Drawing {
  const labelled = { ...arrow, path: pill.path, pill };
  return {
    ...drawing,
    labels: [...drawing.labels, pill.label],
    arrows: drawing.arrows.map((other) => (other === arrow ? labelled : other)),
  };
}
