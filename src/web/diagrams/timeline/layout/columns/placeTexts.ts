import type { Box } from '#lib/geometry';
import type { Label } from '../../types/marks.ts';
import { getLabelWidth, LINE_HEIGHT } from '../geometry/geometry.ts';
import type { Rows } from './columnRows.ts';

export interface Extent {
  readonly x1: number;
  readonly x2: number;
}

export interface PlacedText {
  readonly kind: 'heading' | 'footer' | 'word' | 'stretch' | 'row' | 'key' | 'slot' | 'client';
  readonly label: Label;
  readonly box: Box;
  /** Whether the text is rotated to read from the bottom of its box to the top. */
  readonly isUpright?: boolean;
}

type Kind = PlacedText['kind'];

export function placeText(kind: Kind, label: Label, x: number, y: number): PlacedText {
  return { kind, label, box: { x, y, width: getLabelWidth(label), height: LINE_HEIGHT } };
}

export const centreText = (kind: Kind, label: Label, x: number, y: number): PlacedText =>
  placeText(kind, label, x - getLabelWidth(label) / 2, y);

/**
 * Centres the lines of a column's heading. An empty line still takes a row, so that the next line
 * is level with the neighbouring headings.
 */
export function placeHeading(lines: readonly Label[], x: number, rows: Rows): PlacedText[] {
  const { headingTop, headingPitch, headingCount, tightHeadingTop } = rows;
  const isTight = tightHeadingTop !== null && lines.length > headingCount;
  const firstTop = isTight ? tightHeadingTop : headingTop + (headingPitch - LINE_HEIGHT) / 2;
  const pitch = isTight ? LINE_HEIGHT : headingPitch;
  return lines.flatMap((label, index) =>
    label.length > 0 ? centreText('heading', label, x, firstTop + index * pitch) : [],
  );
}

/** Places a vertically written heading, for a column that is too narrow for horizontal text. */
export function placeUprightHeading(label: Label, x: number, { headingTop }: Rows): PlacedText {
  const size = { width: LINE_HEIGHT, height: getLabelWidth(label) };
  const box = { x: x - LINE_HEIGHT / 2, y: headingTop, ...size };
  return { kind: 'heading', label, box, isUpright: true };
}
