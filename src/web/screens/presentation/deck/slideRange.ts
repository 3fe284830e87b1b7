/** The numbers of a first and a last slide, as *Overview* shows them. */
export interface SlideRange {
  readonly from: number;
  readonly to: number;
}

/** The most slides that are saved or printed at once. */
export const MAX_SLIDES = 500;

/** The whole of any deck that needs no range. */
export const FIRST_RANGE: SlideRange = { from: 1, to: MAX_SLIDES };

/** What stands under a deck's title. Empty if the range is the whole deck. */
export const describeRange = ({ from, to }: SlideRange, slideCount: number): string =>
  from === 1 && to >= slideCount ? '' : `Slides ${from} to ${to}`;
