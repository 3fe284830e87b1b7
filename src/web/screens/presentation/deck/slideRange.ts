/** An inclusive range of slides, numbered from 1 as in *Overview*. */
export interface SlideRange {
  readonly from: number;
  readonly to: number;
}

/** The most slides that are saved or printed at once. */
export const MAX_SLIDES = 500;

/**
 * The default slide range. It covers the whole of any deck that is short enough to save at once.
 */
export const FIRST_RANGE: SlideRange = { from: 1, to: MAX_SLIDES };

/**
 * Returns the subtitle for an exported range, such as "Slides 3 to 9". It is empty if the range
 * covers the whole deck.
 */
export const describeRange = ({ from, to }: SlideRange, slideCount: number): string =>
  from === 1 && to >= slideCount ? '' : `Slides ${from} to ${to}`;
