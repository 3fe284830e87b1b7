import type { Box } from '#lib/geometry';

/* A slide of a .pptx. Lengths are in px of a sheet, and colours are six hexadecimal digits. */

export interface TextRun {
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
  readonly isItalic: boolean;
  readonly isCode: boolean;
  readonly colour: string;
  /** The fill of a value's chip. */
  readonly highlight: string | null;
}

export interface Paragraph {
  readonly runs: readonly TextRun[];
  /** A bullet, or the number that the item's list starts at. Only an item's first paragraph has one. */
  readonly marker: 'bullet' | number | null;
  readonly isInList: boolean;
  readonly isRightToLeft: boolean;
  readonly spaceBefore: number;
}

export interface TextBox {
  readonly box: Box;
  readonly paragraphs: readonly Paragraph[];
  /** The colour of the frame around an option of a question. */
  readonly outline: string | null;
}

export interface SlidePicture {
  readonly box: Box;
  readonly png: Uint8Array;
  readonly description: string;
}

export interface FileSlide {
  /** The caption, or the heading of a text slide. */
  readonly title: TextBox | null;
  readonly texts: readonly TextBox[];
  readonly picture: SlidePicture | null;
  readonly notes: string;
}
