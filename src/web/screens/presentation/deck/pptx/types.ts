import type { Box } from '#lib/geometry';

/*
 * Types that describe a slide of a .pptx file. Lengths are in CSS pixels of the slide as it is
 * rendered in the page, and colours are six hexadecimal digits.
 */

export interface TextRun {
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
  readonly isItalic: boolean;
  readonly isCode: boolean;
  readonly colour: string;
  /**
   * The text's highlight colour. For a Paxos value, this is the colour of the box that the app
   * draws behind it. It is null for other text.
   */
  readonly highlight: string | null;
}

export interface Paragraph {
  readonly runs: readonly TextRun[];
  /**
   * The list marker: a bullet, or the number at which the item's numbered list starts. It is null
   * except on the first paragraph of a list item.
   */
  readonly marker: 'bullet' | number | null;
  readonly isInList: boolean;
  readonly isRightToLeft: boolean;
  readonly spaceBefore: number;
}

export interface TextBox {
  readonly box: Box;
  readonly paragraphs: readonly Paragraph[];
  /** The colour of the box's border, or null if it has none. A quiz question's options have one. */
  readonly outline: string | null;
}

export interface SlidePicture {
  readonly box: Box;
  readonly png: Uint8Array;
  readonly description: string;
}

export interface FileSlide {
  /**
   * The text for the slide's title placeholder: its caption, or the heading of a text-only slide.
   */
  readonly title: TextBox | null;
  readonly texts: readonly TextBox[];
  readonly picture: SlidePicture | null;
  readonly notes: string;
}
